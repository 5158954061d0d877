package lockstep;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.stream.Stream;

/**
 * Checks sections of "In practice" blocks against the RocketMQ release on the class path.
 *
 * <p>Arguments: job directory, scratch directory.
 */
public final class AdviceMain {
    /** Maximum number of shell sections that share the cluster. They mostly wait. */
    private static final int PARALLEL_JOBS = 8;
    /** {@link Mqadmin} replaces {@code System.out} while a command runs. */
    private static final PrintStream CONSOLE = System.out;

    private AdviceMain() {}

    /** Exits with 0 if every job has a result, whether it passed or not. */
    public static void main(String[] args) {
        boolean complete = false;
        try {
            checkAll(Path.of(args[0]), Jvm.isolated(Path.of(args[1]), Servers.NAME_SERVERS.get(0)));
            complete = true;
        } catch (Exception error) {
            error.printStackTrace(CONSOLE);
        } finally {
            ProcessHandle.current().descendants().forEach(ProcessHandle::destroyForcibly);
        }
        Runtime.getRuntime().halt(complete ? 0 : 1);
    }

    private static void checkAll(Path directory, Jvm jvm) throws Exception {
        List<Job> shell = new ArrayList<>();
        Snippets snippets = new Snippets(jvm.home());
        try (Stream<Path> entries = Files.list(directory)) {
            for (Job job : entries.sorted().map(Job::new).toList()) {
                switch (job.target()) {
                    case "shell" -> shell.add(job);
                    case "java" -> check(job, () -> snippets.compileClassic(job.code()));
                    case "grpc-java" -> check(job, () -> snippets.compileGrpc(job.code()));
                    default -> check(job, () -> Settings.check(job.target(), job.code(), jvm));
                }
            }
        }
        if (shell.isEmpty()) {
            return;
        }
        Servers servers = new Servers(jvm);
        Semaphore slots = new Semaphore(PARALLEL_JOBS);
        List<CompletableFuture<Void>> running = new ArrayList<>();
        for (Job job : shell) {
            slots.acquire();
            running.add(Tasks.run(() -> check(job, () -> Promises.check(job, servers)))
                .whenComplete((result, error) -> slots.release()));
        }
        running.forEach(CompletableFuture::join);
    }

    private static void check(Job job, Tasks.Action action) throws IOException {
        String failure = "";
        try {
            action.run();
        } catch (AssertionError error) {
            failure = error.getMessage();
        } catch (Exception | LinkageError error) {
            failure = "the check could not be completed: " + error;
            error.printStackTrace(CONSOLE);
        }
        job.finish(failure);
    }
}
