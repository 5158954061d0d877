package lockstep;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** One section of a block to check. xtask writes each of its fields to a file in the directory. */
record Job(Path directory) {
    /** Returns where the code belongs, such as {@code shell} or {@code broker.conf}. */
    String target() throws IOException {
        return read("target");
    }

    String code() throws IOException {
        return read("code");
    }

    /** Returns the effect that a shell section must have. */
    String promise() throws IOException {
        return read("promise");
    }

    /** Returns the block's {@code namesrv.conf} section, which may be empty. */
    String nameServerSettings() throws IOException {
        return read("namesrv.conf");
    }

    /** Writes the result: the reason for the failure, or nothing if the section passed. */
    void finish(String failure) throws IOException {
        Files.writeString(directory.resolve("result"), failure);
    }

    /** Fails the job unless the condition holds. */
    static void require(boolean condition, String format, Object... values) {
        if (!condition) {
            throw new AssertionError(format.formatted(values));
        }
    }

    private String read(String field) throws IOException {
        return Files.readString(directory.resolve(field));
    }
}
