package lockstep;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import javax.tools.DiagnosticCollector;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileObject;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

/** Compiles snippets, each inside a class that declares the application's variables. */
final class Snippets {
    private static final String CLASSIC = """
        import org.apache.rocketmq.client.consumer.*;
        import org.apache.rocketmq.client.consumer.listener.*;
        import org.apache.rocketmq.client.consumer.rebalance.*;
        import org.apache.rocketmq.client.producer.*;
        import org.apache.rocketmq.client.producer.selector.*;
        import org.apache.rocketmq.common.consumer.*;
        import org.apache.rocketmq.common.message.*;
        import %s;

        abstract class Snippet {
            DefaultMQProducer producer;
            DefaultMQPushConsumer consumer;
            MessageQueueSelector selector;
            ConsumeOrderlyContext context;
            MessageExt msg;
            Message ddlMsg, rowMsg;
            List<MessageExt> msgs;
            List<Message> operations;
            Queue<Message> pending;
            ExecutorService[] executors;
            org.slf4j.Logger log;
            String orderId, paymentId, accountId, customerId, tableName, key;
            long seq, resetTimeMillis;
            byte[] body;

            abstract void process(MessageExt message);
            abstract boolean process(List<MessageExt> messages);
            abstract boolean tryProcess(List<MessageExt> messages, Duration timeout);
            abstract void processOnce(String key, byte[] body);
            abstract void alert(String messageId, int queueId);
            abstract ConsumeOrderlyStatus consume(List<MessageExt> messages, ConsumeOrderlyContext context);
        """;
    private static final String GRPC = """
        import org.apache.rocketmq.client.apis.*;
        import org.apache.rocketmq.client.apis.consumer.*;
        import org.apache.rocketmq.client.apis.message.*;
        import org.apache.rocketmq.client.apis.producer.*;

        abstract class Snippet {
            ClientServiceProvider provider;
            Producer producer;
            SimpleConsumer consumer;
            MessageView message;
            List<MessageView> messages;
            List<Message> pending;
            String orderId;
            byte[] body;

            abstract void process(MessageView message);
        """;
    /** The {@code if} lets a snippet end with or without {@code return}. */
    private static final String FILE = """
        import java.time.Duration;
        import java.util.*;
        import java.util.concurrent.*;
        %s
            Object run() throws Exception {
                if (true) {
        %s
                }
                return null;
            }
        }
        """;

    private final JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
    private final StandardJavaFileManager files = compiler.getStandardFileManager(null, null, null);
    private final Path directory;

    Snippets(Path scratch) throws IOException {
        directory = Files.createDirectories(scratch.resolve("snippets"));
    }

    void compileClassic(String code) throws IOException {
        // The class moved in 5.1.0.
        String moved = "org.apache.rocketmq.remoting.protocol.heartbeat.MessageModel";
        boolean hasMoved = ClassLoader.getSystemResource(moved.replace('.', '/') + ".class") != null;
        compile(CLASSIC.formatted(hasMoved ? moved : moved.replace("remoting", "common")), code);
    }

    void compileGrpc(String code) throws IOException {
        compile(GRPC, code);
    }

    /** Warnings fail too, so that no lesson recommends a deprecated method. */
    private void compile(String context, String code) throws IOException {
        Path source = Files.writeString(directory.resolve("Snippet.java"), FILE.formatted(context, code));
        DiagnosticCollector<JavaFileObject> diagnostics = new DiagnosticCollector<>();
        List<String> options = List.of("-Xlint:all,-path,-classfile", "-Werror", "-proc:none", "-encoding", "UTF-8", "-d", directory.toString());
        boolean compiled = compiler.getTask(null, files, diagnostics, options, null, files.getJavaFileObjects(source)).call();
        Job.require(compiled, "does not compile: %s", diagnostics.getDiagnostics().stream()
            .map(diagnostic -> diagnostic.getMessage(Locale.ROOT)).collect(Collectors.joining("; ")));
    }
}
