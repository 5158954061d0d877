package lockstep;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The commands of a shell section, as lists of arguments with this cluster's addresses.
 *
 * @param pasted the commands that run when the section is pasted into a shell
 * @param deferred the commented-out commands, which the operator runs after a wait
 */
record Script(List<List<String>> pasted, List<List<String>> deferred) {
    private static final Pattern ADDRESS = Pattern.compile("[\\w.\\]]:\\d{4,5}\\b");

    static Script of(String code) throws IOException, InterruptedException {
        String deferred = code.lines().filter(line -> line.startsWith("# mqadmin "))
            .map(line -> line.substring(2)).collect(Collectors.joining("\n"));
        return new Script(commands(code), commands(deferred));
    }

    private static List<List<String>> commands(String code) throws IOException, InterruptedException {
        return Mqadmin.split(code).stream().map(Script::mapAddresses).toList();
    }

    /** Refuses a command with an address that has no stand-in, so that none is used as written. */
    private static List<String> mapAddresses(List<String> words) {
        Job.require(words.contains("-n"), "%s needs -n", words.get(0));
        List<String> mapped = new ArrayList<>(List.of(words.get(0)));
        for (int index = 1; index < words.size(); index++) {
            String word = words.get(index);
            if (List.of("-n", "-b").contains(words.get(index - 1))) {
                mapped.add(Stream.of(word.split(";")).map(Script::standIn).collect(Collectors.joining(";")));
            } else {
                Job.require(!word.startsWith("-") || word.matches("-[a-gi-z]|-\\d+"),
                    "%s is not supported; write a short option and its value as two words", word);
                Job.require(!ADDRESS.matcher(word).find(), "%s: only -n and -b may have an address", word);
                mapped.add(word);
            }
        }
        return mapped;
    }

    private static String standIn(String address) {
        Job.require(Servers.ADDRESSES.containsKey(address), "unknown address %s; use one of %s", address,
            Servers.ADDRESSES.keySet());
        return Servers.ADDRESSES.get(address);
    }
}
