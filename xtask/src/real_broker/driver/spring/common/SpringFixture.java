package lockstep;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import javax.tools.Diagnostic;
import javax.tools.DiagnosticCollector;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileObject;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;
import org.springframework.boot.Banner;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.WebApplicationType;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.core.io.DefaultResourceLoader;

/** A directory with an application's listeners, configuration files and environment variables. */
record SpringFixture(Path directory, Path classes) {
    /** Starts and stops the application, and returns its lines of the recording. */
    List<String> run(String nameServer) throws Exception {
        Optional<String> compileError = compile();
        if (compileError.isPresent()) {
            return List.of("skipped " + compileError.get());
        }
        setVariables();
        URL[] classPath = {classes.toUri().toURL(), directory.toUri().toURL()};
        ClassLoader parent = Thread.currentThread().getContextClassLoader();
        try (URLClassLoader loader = new URLClassLoader(classPath, parent)) {
            Thread.currentThread().setContextClassLoader(loader);
            return observe(application(loader, nameServer));
        } finally {
            Thread.currentThread().setContextClassLoader(parent);
            Clients.stopRemaining();
        }
    }

    private static List<String> observe(SpringApplication application) throws Exception {
        ConfigurableApplicationContext context;
        try {
            context = application.run();
        } catch (RuntimeException error) {
            String reason = String.valueOf(NestedExceptionUtils.getMostSpecificCause(error).getMessage());
            return List.of("fails " + reason.lines().findFirst().orElse("").strip());
        }
        try (context) {
            return Library.describe(context).stream().sorted().toList();
        }
    }

    /** Compiles the Java files, if there are any, and returns the first error. */
    private Optional<String> compile() throws IOException {
        Files.createDirectories(classes);
        List<Path> sources = files(directory, ".java");
        if (sources.isEmpty()) {
            return Optional.empty();
        }
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        DiagnosticCollector<JavaFileObject> diagnostics = new DiagnosticCollector<>();
        try (StandardJavaFileManager manager = compiler.getStandardFileManager(null, null, StandardCharsets.UTF_8)) {
            // The recorded Spring releases cannot read the class files of newer Java releases.
            List<String> options = List.of("--release", "17", "-Xlint:all", "-proc:none", "-d", classes.toString());
            compiler.getTask(null, manager, diagnostics, options, null, manager.getJavaFileObjectsFromPaths(sources))
                .call();
        }
        return diagnostics.getDiagnostics().stream()
            .filter(diagnostic -> diagnostic.getKind() == Diagnostic.Kind.ERROR)
            .map(error -> error.getMessage(Locale.ROOT).replaceAll("(?s)\\s+location:.*", ""))
            .map(message -> message.replaceAll("\\s+symbol:", ":").replaceAll("\\s+", " "))
            .findFirst();
    }

    private SpringApplication application(ClassLoader loader, String nameServer) throws Exception {
        List<Class<?>> sources = new ArrayList<>(List.of(Library.Application.class));
        for (Path file : files(classes, ".class")) {
            String name = classes.relativize(file).toString().replaceFirst("\\.class$", "").replace('/', '.');
            sources.add(loader.loadClass(name));
        }
        SpringApplication application =
            new SpringApplication(new DefaultResourceLoader(loader), sources.toArray(Class<?>[]::new));
        application.setDefaultProperties(Library.properties(nameServer));
        application.setWebApplicationType(WebApplicationType.NONE);
        application.setBannerMode(Banner.Mode.OFF);
        application.setRegisterShutdownHook(false);
        return application;
    }

    /**
     * Replaces the environment variables of the process with those in {@code env.txt}. A property
     * source would not do, because a binder has its own context, which reads the real variables.
     */
    private void setVariables() throws IOException {
        @SuppressWarnings("unchecked") // The map behind the unmodifiable view has the view's type.
        Map<String, String> variables = (Map<String, String>) Members.get(System.getenv(), "m");
        variables.clear();
        Path file = directory.resolve("env.txt");
        if (Files.exists(file)) {
            for (String line : Files.readAllLines(file)) {
                String[] nameAndValue = line.split("=", 2);
                if (nameAndValue.length != 2) {
                    throw new IOException(file + ": expected NAME=value, found `" + line + "`");
                }
                variables.put(nameAndValue[0], nameAndValue[1]);
            }
        }
    }

    private static List<Path> files(Path root, String suffix) throws IOException {
        try (Stream<Path> files = Files.walk(root)) {
            return files.filter(file -> file.toString().endsWith(suffix)).sorted().toList();
        }
    }
}
