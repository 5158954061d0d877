package lockstep;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.stream.Stream;

/**
 * Runs plans on a RocketMQ cluster and writes their recordings.
 *
 * <p>Arguments: release, number of runs, plan directory, output directory, scratch directory.
 */
public final class Main {
    /** Maximum number of runs that share the cluster. */
    private static final int PARALLEL_RUNS = 60;
    /** Maximum number of runs with brokers of their own, which use the processor even when idle. */
    private static final int PARALLEL_CLUSTERS = 6;
    private static final int TRIES = 6;
    /** Interval between runs that restart their broker, so that the restarts do not coincide. */
    private static final long RESTART_INTERVAL_MS = 5_000;

    private final Semaphore places = new Semaphore(PARALLEL_RUNS, true);
    private final Cluster cluster;

    private Main(Cluster cluster) {
        this.cluster = cluster;
    }

    /** Exits with 0 if every plan was recorded. */
    public static void main(String[] args) {
        boolean complete = false;
        try {
            complete = record(args[0], Integer.parseInt(args[1]), Path.of(args[2]), Path.of(args[3]), Path.of(args[4]));
        } catch (Exception error) {
            error.printStackTrace();
        } finally {
            ProcessHandle.current().descendants().forEach(ProcessHandle::destroyForcibly);
        }
        Runtime.getRuntime().halt(complete ? 0 : 1);
    }

    private static boolean record(String release, int runs, Path planDirectory, Path output, Path scratch)
        throws Exception {
        Jvm jvm = Jvm.isolated(scratch, Cluster.NAME_SERVER);
        List<Plan> plans = new ArrayList<>();
        boolean complete = true;
        for (Plan plan : readPlans(planDirectory)) {
            List<String> refusals = Refusals.of(plan);
            if (refusals.isEmpty()) {
                plans.add(plan);
            } else {
                System.out.printf("refused %s: cannot perform %s%n", plan.name(), String.join("; ", refusals));
                complete = false;
            }
        }
        if (plans.isEmpty()) {
            return false;
        }
        boolean proxy = plans.stream().anyMatch(Plan::usesProxy);
        Main main = new Main(new Cluster(jvm, proxy));
        new Run(main.cluster, WarmUp.plan(proxy)).perform();
        System.out.printf("RocketMQ %s is running; recording %d scenarios%n", release, plans.size());

        Files.createDirectories(output);
        List<CompletableFuture<Boolean>> results = new ArrayList<>();
        for (List<Plan> batch : batches(plans, runs)) {
            if (batch.get(0).needsOwnBroker()) {
                // Starting a broker loads the machine and would delay the runs in progress.
                results.forEach(CompletableFuture::join);
            }
            Map<Plan, CompletableFuture<List<Run>>> prepared = new LinkedHashMap<>();
            for (Plan plan : batch) {
                prepared.put(plan, Tasks.supply(() -> main.prepare(plan, runs)));
            }
            prepared.values().forEach(CompletableFuture::join);
            for (Plan plan : batch) {
                List<CompletableFuture<Observations>> started = new ArrayList<>();
                for (Run run : prepared.get(plan).join()) {
                    started.add(main.start(run));
                    if (plan.has("start-broker")) {
                        Thread.sleep(RESTART_INTERVAL_MS);
                    }
                }
                results.add(Tasks.supply(() -> write(plan, release, started, output)));
            }
        }
        for (CompletableFuture<Boolean> result : results) {
            complete &= result.join();
        }
        return complete;
    }

    /** Groups the plans whose brokers are started together. */
    private static List<List<Plan>> batches(List<Plan> plans, int runs) {
        List<List<Plan>> batches = new ArrayList<>();
        List<Plan> last = List.of();
        for (Plan plan : plans) {
            if (last.isEmpty() || !last.get(0).needsOwnBroker() || (last.size() + 1) * runs > PARALLEL_CLUSTERS) {
                last = new ArrayList<>();
                batches.add(last);
            }
            last.add(plan);
        }
        return batches;
    }

    private List<Run> prepare(Plan plan, int runs) throws Exception {
        List<Run> prepared = new ArrayList<>();
        while (prepared.size() < runs) {
            prepared.add(new Run(cluster, plan));
        }
        return prepared;
    }

    /** Reads all plans, the longest first and those with a broker of their own last. */
    private static List<Plan> readPlans(Path directory) throws IOException {
        List<Plan> plans = new ArrayList<>();
        try (Stream<Path> files = Files.list(directory)) {
            for (Path file : files.sorted().toList()) {
                plans.add(Plan.read(file));
            }
        }
        plans.sort(Comparator.comparing(Plan::needsOwnBroker).thenComparing(Plan::until, Comparator.reverseOrder()));
        return plans;
    }

    private CompletableFuture<Observations> start(Run run) throws Exception {
        places.acquire();
        cluster.awaitResponsive();
        return Tasks.supply(() -> performOnTime(run)).whenComplete((result, error) -> places.release());
    }

    /** Repeats a run only if the driver itself failed or was late, never because of its outcome. */
    private Observations performOnTime(Run first) throws Exception {
        Plan plan = first.plan();
        for (int attempt = 1; ; attempt++) {
            Run run = attempt == 1 ? first : new Run(cluster, plan);
            Observations observations = run.perform();
            if (run.defect() == null) {
                return observations;
            }
            if (attempt == TRIES) {
                throw new IllegalStateException(run.defect());
            }
            System.out.printf("repeating a run of %s: %s%n", plan.name(), run.defect());
            cluster.awaitResponsive();
        }
    }

    private static boolean write(Plan plan, String release, List<CompletableFuture<Observations>> runs, Path output) {
        try {
            List<Observations> observed = runs.stream().map(CompletableFuture::join).toList();
            Files.writeString(output.resolve(plan.name() + ".txt"), Recording.format(plan, release, observed));
            System.out.printf("recorded %s%n", plan.name());
            return true;
        } catch (IOException | RuntimeException error) {
            System.out.printf("failed %s: %s%n", plan.name(), error);
            return false;
        }
    }
}
