package lockstep;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.logging.FileHandler;
import java.util.logging.LogManager;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;

/** Writes the JDK's log to a file, and remembers the exceptions in it. */
final class LoggedErrors extends FileHandler {
    private final Set<Throwable> errors = ConcurrentHashMap.newKeySet();

    private LoggedErrors(Path file) throws IOException {
        super(file.toString());
    }

    static LoggedErrors install(Path file) throws IOException {
        LoggedErrors handler = new LoggedErrors(file);
        handler.setFormatter(new SimpleFormatter());
        LogManager.getLogManager().reset();
        Logger.getLogger("").addHandler(handler);
        return handler;
    }

    @Override
    public void publish(LogRecord entry) {
        if (entry.getThrown() != null) {
            errors.add(entry.getThrown());
        }
        super.publish(entry);
    }

    boolean contains(Throwable error) {
        return errors.contains(error);
    }
}
