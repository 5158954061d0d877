package lockstep;

import io.netty.bootstrap.Bootstrap;
import io.netty.resolver.AbstractAddressResolver;
import io.netty.resolver.AddressResolver;
import io.netty.resolver.AddressResolverGroup;
import io.netty.util.concurrent.EventExecutor;
import io.netty.util.concurrent.Promise;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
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

    /**
     * Gives a client its own client instance, with this instance name or else a unique one. Returns its
     * relays to the brokers.
     */
    static Collection<Relay> connect(Run run, String name, String instance, ClientConfig client, String nameServer)
        throws Exception {
        client.setNamesrvAddr(nameServer);
        client.setClientIP("127.0.0.1");
        // Queues are allocated in the order of client ids, which must be the order of the names.
        client.setInstanceName(instance == null ? run.unique(name) + "#" + run.nextNumber() : run.unique(instance));
        Map<Integer, Relay> relays = new HashMap<>();
        for (Map.Entry<String, Broker> broker : run.replicas().byName().entrySet()) {
            if (run.plan().needsRelay(name) || !broker.getKey().equals(Network.BROKER)) {
                int port = broker.getValue().port();
                relays.put(port, run.relay(name, broker.getKey(), port, Relay.Protocol.REMOTING));
            }
        }
        if (relays.isEmpty()) {
            return List.of();
        }
        Object remoting = MQClientManager.getInstance().getOrCreateMQClientInstance(client)
            .getMQClientAPIImpl().getRemotingClient();
        ((Bootstrap) Fields.get(remoting, "bootstrap")).resolver(new AddressResolverGroup<InetSocketAddress>() {
            @Override
            protected AddressResolver<InetSocketAddress> newResolver(EventExecutor executor) {
                return new Redirect(executor, relays);
            }
        });
        return relays.values();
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
            } else if (String.valueOf(error.getMessage()).startsWith("No route info")) {
                return "no route";
            } else if (error instanceof MQClientException client && error.getCause() == null) {
                return String.valueOf(client.getResponseCode());
            }
        }
        return failure.getClass().getSimpleName();
    }

    /** Resolves the address of a broker to that of its relay. */
    private static final class Redirect extends AbstractAddressResolver<InetSocketAddress> {
        private final Map<Integer, Relay> relays;

        Redirect(EventExecutor executor, Map<Integer, Relay> relays) {
            super(executor, InetSocketAddress.class);
            this.relays = relays;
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
            Relay relay = relays.get(address.getPort());
            return relay != null
                ? relay.address() : new InetSocketAddress(InetAddress.getLoopbackAddress(), address.getPort());
        }
    }
}
