package lockstep;

import java.io.File;
import java.io.IOException;
import java.io.StringReader;
import java.lang.reflect.Field;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import java.util.Properties;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.rocketmq.common.BrokerConfig;
import org.apache.rocketmq.common.MixAll;
import org.apache.rocketmq.common.namesrv.NamesrvConfig;
import org.apache.rocketmq.store.config.MessageStoreConfig;

/** Checks that the release reads every setting of a section. RocketMQ ignores unknown ones silently. */
final class Settings {
    private static final Pattern JSON_MEMBER = Pattern.compile("\"(\\w+)\":\\s*\"?([^\",\\s]+)");
    private static final Pattern JVM_OPTION = Pattern.compile("-D([\\w.]+)=\\S+");

    private Settings() {}

    static void check(String target, String code, Jvm jvm) throws Exception {
        switch (target) {
            case "broker.conf" -> checkProperties(code, List.of(new BrokerConfig(), new MessageStoreConfig()));
            case "namesrv.conf" -> checkProperties(code, List.of(new NamesrvConfig()));
            case "rmq-proxy.json" -> checkProxy(code, jvm);
            case "client-jvm" -> checkJvmOptions(code, "client");
            case "broker-jvm" -> checkJvmOptions(code, "broker|store");
            default -> throw new IllegalArgumentException("unknown target " + target);
        }
    }

    static Properties properties(String code) throws IOException {
        Properties properties = new Properties();
        properties.load(new StringReader(code));
        return properties;
    }

    /** Returns the value of a field as text, or null if the object has no such field. */
    static String field(Object object, String name) throws IllegalAccessException {
        try {
            Field field = object.getClass().getDeclaredField(name);
            field.setAccessible(true);
            return String.valueOf(field.get(object));
        } catch (NoSuchFieldException error) {
            return null;
        }
    }

    private static void checkProperties(String code, List<Object> configs) throws Exception {
        Properties properties = properties(code);
        configs.forEach(config -> MixAll.properties2Object(properties, config));
        for (String name : properties.stringPropertyNames()) {
            requireValue(configs, name, properties.getProperty(name));
        }
    }

    /** Uses reflection, because not every release has a proxy. */
    private static void checkProxy(String code, Jvm jvm) throws Exception {
        System.setProperty("com.rocketmq.proxy.configPath", jvm.write("conf/rmq-proxy.json", code));
        Class<?> type = Class.forName("org.apache.rocketmq.proxy.config.Configuration");
        Object configuration = type.getConstructor().newInstance();
        type.getMethod("init").invoke(configuration);
        List<Object> configs = List.of(type.getMethod("getProxyConfig").invoke(configuration));
        for (Matcher member = JSON_MEMBER.matcher(code); member.find(); ) {
            requireValue(configs, member.group(1), member.group(2));
        }
    }

    private static void requireValue(List<Object> configs, String name, String value) throws IllegalAccessException {
        boolean applied = false;
        for (Object config : configs) {
            applied |= value.equals(field(config, name));
        }
        Job.require(applied, "the release ignores %s=%s", name, value);
    }

    private static void checkJvmOptions(String code, String modules) throws IOException {
        for (String line : code.lines().filter(line -> !line.startsWith("#")).toList()) {
            Matcher option = JVM_OPTION.matcher(line);
            Job.require(option.matches(), "%s is not of the form -Dname=value", line);
            Job.require(hasConstant(modules, option.group(1)), "the release ignores %s", line);
        }
    }

    /** Returns whether a class of these RocketMQ modules has exactly this string constant. */
    private static boolean hasConstant(String modules, String text) throws IOException {
        // A class file stores a string after its length.
        String stored = (char) text.length() + text;
        for (String path : System.getProperty("java.class.path").split(File.pathSeparator)) {
            if (!path.matches(".*/rocketmq-(" + modules + ")-\\d[^/]*")) {
                continue;
            }
            try (JarFile jar = new JarFile(path)) {
                for (JarEntry entry : Collections.list(jar.entries())) {
                    if (new String(jar.getInputStream(entry).readAllBytes(), StandardCharsets.ISO_8859_1).contains(stored)) {
                        return true;
                    }
                }
            }
        }
        return false;
    }
}
