package lab;

import io.grpc.BindableService;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import java.net.InetSocketAddress;
import org.apache.rocketmq.proxy.config.ConfigurationManager;
import org.apache.rocketmq.proxy.grpc.interceptor.ContextInterceptor;
import org.apache.rocketmq.proxy.grpc.interceptor.HeaderInterceptor;
import org.apache.rocketmq.proxy.grpc.v2.GrpcMessagingApplication;
import org.apache.rocketmq.proxy.processor.DefaultMessagingProcessor;

/** RocketMQ's proxy, assembled here because ProxyStartup listens on every interface. */
final class Proxy {
  private Proxy() {}

  static void start(Ports ports) throws Exception {
    String config = Servers.write("proxy.json", """
        {
          "rocketMQClusterName": "DefaultCluster",
          "namesrvAddr": "%s",
          "grpcServerPort": %s,
          "localServeAddr": "127.0.0.1",
          "remotingAccessAddr": "127.0.0.1"
        }
        """.formatted(ports.nameServerAddress(), ports.proxy()));
    System.setProperty("com.rocketmq.proxy.configPath", config);
    ConfigurationManager.initEnv();
    ConfigurationManager.intConfig();

    var processor = DefaultMessagingProcessor.createForClusterMode();
    var application = GrpcMessagingApplication.create(processor);
    processor.start();
    application.start();

    // javac sees the client's copy of the superclass, which does not implement this interface.
    var service = (BindableService) (Object) application;
    NettyServerBuilder.forAddress(new InetSocketAddress(Ports.HOST, ports.proxy()))
        .addService(service)
        .intercept(new ContextInterceptor())
        .intercept(new HeaderInterceptor())
        .build()
        .start();
  }
}
