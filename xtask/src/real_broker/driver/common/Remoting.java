package lockstep;

import io.netty.bootstrap.Bootstrap;
import io.netty.resolver.AbstractAddressResolver;
import io.netty.resolver.AddressResolver;
import io.netty.resolver.AddressResolverGroup;
import io.netty.util.concurrent.EventExecutor;
import io.netty.util.concurrent.Promise;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import org.apache.rocketmq.client.ClientConfig;
import org.apache.rocketmq.client.exception.MQBrokerException;
import org.apache.rocketmq.client.exception.MQClientException;
import org.apache.rocketmq.client.impl.MQClientManager;
import org.apache.rocketmq.remoting.exception.RemotingConnectException;
import org.apache.rocketmq.remoting.exception.RemotingSendRequestException;
import org.apache.rocketmq.remoting.exception.RemotingTimeoutException;

/** Connections and error codes of the classic clients. */
final class Remoting {
    private Remoting() {}

    /** Gives a client its own client instance. Returns its relay to the broker, or null. */
    static Relay connect(Run run, String name, ClientConfig client, String nameServer) throws Exception {
        client.setNamesrvAddr(nameServer);
        client.setClientIP("127.0.0.1");
        // Queues are allocated in the order of client ids, which must be the order of the names.
        client.setInstanceName(run.unique(name) + "#" + run.nextNumber());
        if (!run.plan().needsRelay(name)) {
            return null;
        }
        int port = run.broker().port();
        Relay relay = run.relay(name, port, true);
        Object remoting = MQClientManager.getInstance().getOrCreateMQClientInstance(client)
            .getMQClientAPIImpl().getRemotingClient();
        ((Bootstrap) Fields.get(remoting, "bootstrap")).resolver(new AddressResolverGroup<InetSocketAddress>() {
            @Override
            protected AddressResolver<InetSocketAddress> newResolver(EventExecutor executor) {
                return new Redirect(executor, port, relay);
            }
        });
        return relay;
    }

    /** Returns the response code of a failure, or a word for a failure without a response. */
    static String code(Throwable failure) {
        for (Throwable error = failure; error != null; error = error.getCause()) {
            if (error instanceof MQBrokerException broker) {
                return String.valueOf(broker.getResponseCode());
            } else if (error instanceof RemotingTimeoutException) {
                return "timeout";
            } else if (error instanceof RemotingConnectException || error instanceof RemotingSendRequestException) {
                return "connection";
            } else if (String.valueOf(error.getMessage()).startsWith("select message queue")) {
                return "selector";
            } else if (error instanceof MQClientException client && error.getCause() == null) {
                return String.valueOf(client.getResponseCode());
            }
        }
        return failure.getClass().getSimpleName();
    }

    /** Resolves the broker's address to that of a relay. */
    private static final class Redirect extends AbstractAddressResolver<InetSocketAddress> {
        private final int port;
        private final Relay relay;

        Redirect(EventExecutor executor, int port, Relay relay) {
            super(executor, InetSocketAddress.class);
            this.port = port;
            this.relay = relay;
        }

        @Override
        protected boolean doIsResolved(InetSocketAddress address) {
            return false;
        }

        @Override
        protected void doResolve(InetSocketAddress address, Promise<InetSocketAddress> promise) {
            promise.setSuccess(redirect(address));
        }

        @Override
        protected void doResolveAll(InetSocketAddress address, Promise<List<InetSocketAddress>> promise) {
            promise.setSuccess(List.of(redirect(address)));
        }

        private InetSocketAddress redirect(InetSocketAddress address) {
            return address.getPort() == port
                ? relay.address() : new InetSocketAddress(InetAddress.getLoopbackAddress(), address.getPort());
        }
    }
}
