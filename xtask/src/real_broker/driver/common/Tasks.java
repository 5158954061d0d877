package lockstep;

import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Background tasks and waiting. */
final class Tasks {
    /** A task that may throw. */
    interface Action {
        void run() throws Exception;
    }

    private static final ExecutorService THREADS = Executors.newCachedThreadPool();
    private static final long POLL_INTERVAL_MS = 200;

    private Tasks() {}

    static <T> CompletableFuture<T> supply(Callable<T> task) {
        return CompletableFuture.supplyAsync(() -> {
            try {
                return task.call();
            } catch (Exception error) {
                throw new CompletionException(error);
            }
        }, THREADS);
    }

    static CompletableFuture<Void> run(Action action) {
        return supply(() -> {
            action.run();
            return null;
        });
    }

    /** Sleeps for the whole time, like application code that ignores interrupts. */
    static void sleep(long millis) {
        long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
        boolean interrupted = false;
        while (System.nanoTime() < end) {
            try {
                TimeUnit.NANOSECONDS.sleep(end - System.nanoTime());
            } catch (InterruptedException error) {
                interrupted = true;
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /** Repeats an action until it does not throw. */
    static void retry(String what, long timeoutMillis, Action action) throws TimeoutException {
        long end = System.currentTimeMillis() + timeoutMillis;
        while (true) {
            try {
                action.run();
                return;
            } catch (Exception error) {
                if (System.currentTimeMillis() > end) {
                    throw new TimeoutException(what + ": " + error);
                }
                sleep(POLL_INTERVAL_MS);
            }
        }
    }
}
