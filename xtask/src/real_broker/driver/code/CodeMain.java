package lockstep;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/**
 * Runs the Code pane's files on the RocketMQ release on the class path.
 *
 * <p>Arguments: directory with a folder for each run, scratch directory.
 */
public final class CodeMain {
    /** Interval between the starts of runs, so that their clients do not connect all at once. */
    private static final long START_INTERVAL_MS = 2_000;

    private CodeMain() {}

    /** Exits with 0 if every run has written its observations, whatever they are. */
    public static void main(String[] args) {
        boolean complete = false;
        try {
            runAll(Path.of(args[0]), Jvm.isolated(Path.of(args[1]), Cluster.NAME_SERVER));
            complete = true;
        } catch (Exception | AssertionError error) {
            error.printStackTrace();
        } finally {
            ProcessHandle.current().descendants().forEach(ProcessHandle::destroyForcibly);
        }
        Runtime.getRuntime().halt(complete ? 0 : 1);
    }

    private static void runAll(Path directory, Jvm jvm) throws Exception {
        LoggedErrors logged = LoggedErrors.install(jvm.home().resolve("applications.log"));
        List<GeneratedRun> runs = new ArrayList<>();
        try (Stream<Path> folders = Files.list(directory)) {
            for (Path folder : folders.sorted().toList()) {
                runs.add(new GeneratedRun(folder, logged));
            }
        }

        Cluster cluster = new Cluster(jvm, Release.HAS_PROXY);
        for (GeneratedRun run : runs) {
            run.setUp();
        }
        new Run(cluster, WarmUp.plan(Release.HAS_PROXY)).perform();
        System.out.printf("RocketMQ is running; performing %d runs%n", runs.size());

        List<CompletableFuture<Void>> running = new ArrayList<>();
        for (GeneratedRun run : runs) {
            if (!run.stopsProxy()) {
                running.add(Tasks.run(() -> run.perform(cluster)));
                Thread.sleep(START_INTERVAL_MS);
            }
        }
        running.forEach(CompletableFuture::join);

        for (GeneratedRun run : runs) {
            if (run.stopsProxy()) {
                run.perform(cluster);
            }
        }
    }
}
