package lockstep;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.lang.reflect.Method;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;
import org.apache.commons.cli.CommandLineParser;
import org.apache.commons.cli.Options;
import org.apache.commons.cli.ParseException;
import org.apache.rocketmq.srvutil.ServerUtil;
import org.apache.rocketmq.tools.command.MQAdminStartup;
import org.apache.rocketmq.tools.command.SubCommand;

/** Calls the entry point of the {@code mqadmin} script in this JVM, one command at a time. */
final class Mqadmin {
    private static final String PRINT_ARGUMENTS = "set -e; PATH=/nonexistent; mqadmin() { printf '%s\\0' \"$@\"; printf '\\1'; }\n";

    static {
        MQAdminStartup.initCommand();
    }

    private Mqadmin() {}

    /** Lets a real shell split a script, so that a quoting mistake fails as it would for a reader. */
    static List<List<String>> split(String script) throws IOException, InterruptedException {
        Process shell = new ProcessBuilder("sh", "-c", PRINT_ARGUMENTS + script).redirectErrorStream(true).start();
        String output = new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        Job.require(shell.waitFor() == 0, "the shell failed: %s", output.substring(output.lastIndexOf('\1') + 1));
        return Stream.of(output.split("\1")).filter(command -> !command.isEmpty())
            .map(command -> List.of(command.split("\0"))).toList();
    }

    /** Returns the output. The tool exits with 0 after most errors, so error output is what fails a command. */
    static synchronized String run(List<String> words) throws ReflectiveOperationException {
        checkOptions(words);
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        ByteArrayOutputStream errors = new ByteArrayOutputStream();
        PrintStream out = System.out;
        PrintStream err = System.err;
        System.setOut(new PrintStream(output, true, StandardCharsets.UTF_8));
        System.setErr(new PrintStream(errors, true, StandardCharsets.UTF_8));
        try {
            MQAdminStartup.main(words.toArray(String[]::new));
        } finally {
            System.setOut(out);
            System.setErr(err);
        }
        List<String> causes = errors.toString(StandardCharsets.UTF_8).lines().filter(line -> !line.startsWith("\t")).toList();
        Job.require(causes.isEmpty(), "%s failed: %s", words.get(0), String.join(" ", causes));
        String text = output.toString(StandardCharsets.UTF_8);
        Job.require(!text.contains("usage: mqadmin"), "%s only printed its usage", words.get(0));
        return text;
    }

    /** Parses the options in advance, because the tool ends the JVM if they are invalid. */
    private static void checkOptions(List<String> words) throws ReflectiveOperationException {
        Method find = MQAdminStartup.class.getDeclaredMethod("findSubCommand", String.class);
        find.setAccessible(true);
        SubCommand command = (SubCommand) find.invoke(null, words.get(0));
        Job.require(command != null, "mqadmin has no command %s", words.get(0));
        Options options = command.buildCommandlineOptions(ServerUtil.buildCommandlineOptions(new Options()));
        // Older releases have only this parser, and newer ones deprecate it.
        Object parser = Class.forName("org.apache.commons.cli.PosixParser").getConstructor().newInstance();
        try {
            List<?> rest = ((CommandLineParser) parser).parse(options, words.toArray(String[]::new)).getArgList();
            Job.require(rest.size() == 1, "stray arguments: %s", rest);
        } catch (ParseException error) {
            throw new AssertionError(words.get(0) + " failed: " + error.getMessage(), error);
        }
    }
}
