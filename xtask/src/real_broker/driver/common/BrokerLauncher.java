package lockstep;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.broker.BrokerStartup;

/**
 * Runs the two halves of {@code BrokerStartup.main}, each after a byte on standard input: loading
 * the store, and serving. A restarted broker can then load its store before it is due to start.
 *
 * <p>Arguments: configuration file, file to create when ready, whether to load classes in advance.
 */
public final class BrokerLauncher {
    private BrokerLauncher() {}

    /** Returns without starting the broker if the input ends. */
    public static void main(String[] args) throws IOException {
        if (Boolean.parseBoolean(args[2])) {
            loadClasses();
        }
        Files.writeString(Path.of(args[1]), "");
        if (System.in.read() < 0) {
            return;
        }
        BrokerController controller = BrokerStartup.createBrokerController(new String[] {"-c", args[0]});
        if (System.in.read() >= 0) {
            BrokerStartup.start(controller);
            // A 5.x slave does not connect to this address unless it is set again after the start.
            String master = controller.getMessageStoreConfig().getHaMasterAddress();
            if (master != null) {
                controller.getMessageStore().updateHaMasterAddress(master);
            }
        }
    }

    private static void loadClasses() throws IOException {
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator)) {
            if (entry.matches(".*/(rocketmq-(broker|store|remoting|common)|netty-(buffer|common|transport))-\\d[^/]*")) {
                try (JarFile jar = new JarFile(entry)) {
                    jar.stream().map(JarEntry::getName).filter(name -> name.endsWith(".class"))
                        .forEach(BrokerLauncher::load);
                }
            }
        }
    }

    private static void load(String file) {
        try {
            Class.forName(file.replaceFirst("\\.class$", "").replace('/', '.'), false,
                BrokerLauncher.class.getClassLoader());
        } catch (ClassNotFoundException | LinkageError error) {
            // The class needs an optional library, so the broker does not use it.
        }
    }
}
