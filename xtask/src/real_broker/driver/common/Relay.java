package lockstep;

import java.io.Closeable;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.regex.Pattern;

/**
 * A TCP relay between one client and one server. It delays, holds or drops data as the
 * {@link Network} says. Closing it looks to the server like a crash of the client.
 */
final class Relay implements Closeable {
    /** SEND_MESSAGE or SEND_MESSAGE_V2 in the JSON header of a remoting frame. */
    private static final Pattern SEND_REQUEST = Pattern.compile("\\{\"code\":(10|310),");
    private static final Pattern PULL_REQUEST = Pattern.compile("\\{\"code\":11,");
    /**
     * A consumer repeats an empty pull from a slave at once, which would occupy a processor. Other requests
     * are not delayed: a heartbeat in progress makes the consumer skip the one after a rebalance.
     */
    private static final long SLAVE_PULL_MS = 25;
    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

    /** The protocol of a connection. Delayed replication data counts as not yet sent. */
    enum Protocol { REMOTING, GRPC, REPLICATION }

    /** Data on its way; null data marks the end of the stream. */
    private record Chunk(long dueAt, byte[] data) {}

    private final Network network;
    private final String client;
    private final String server;
    private final int serverPort;
    private final Protocol protocol;
    private final List<Closeable> sockets = new ArrayList<>();
    private final ServerSocket listener;
    /** A port whose accept queue is full, so that connection attempts time out. */
    private final ServerSocket unreachable;
    private boolean closed;

    Relay(Network network, String client, String server, int serverPort, Protocol protocol) throws IOException {
        this.network = network;
        this.client = client;
        this.serverPort = serverPort;
        this.server = server;
        this.protocol = protocol;
        listener = new ServerSocket(0, 50, LOOPBACK);
        unreachable = own(new ServerSocket(0, 1, LOOPBACK));
        // Linux queues one connection more than the backlog.
        own(new Socket(LOOPBACK, unreachable.getLocalPort()));
        own(new Socket(LOOPBACK, unreachable.getLocalPort()));
        own(listener);
        Tasks.run(this::accept);
    }

    /** The address for a new connection. */
    InetSocketAddress address() {
        return new InetSocketAddress(LOOPBACK, (network.isCut(client, server) ? unreachable : listener).getLocalPort());
    }

    @Override
    public synchronized void close() throws IOException {
        closed = true;
        for (Closeable socket : sockets) {
            socket.close();
        }
    }

    private synchronized <T extends Closeable> T own(T socket) throws IOException {
        sockets.add(socket);
        if (closed) {
            socket.close();
        }
        return socket;
    }

    private void accept() throws IOException {
        while (!listener.isClosed()) {
            Socket near = own(listener.accept());
            try {
                Socket far = own(new Socket(LOOPBACK, serverPort));
                forward(near, far, true);
                forward(far, near, false);
            } catch (IOException serverDown) {
                near.close();
            }
        }
    }

    private void forward(Socket from, Socket to, boolean fromClient) throws IOException {
        to.setTcpNoDelay(true);
        BlockingQueue<Chunk> chunks = new LinkedBlockingQueue<>();
        Tasks.run(() -> {
            try {
                read(from, fromClient, chunks);
            } finally {
                chunks.add(new Chunk(0, null));
                if (protocol == Protocol.REPLICATION) {
                    to.close();
                }
            }
        });
        Tasks.run(() -> {
            try (from; to) {
                write(chunks, to);
            }
        });
    }

    private void read(Socket from, boolean fromClient, BlockingQueue<Chunk> chunks) throws IOException {
        DataInputStream input = new DataInputStream(from.getInputStream());
        boolean remoting = protocol == Protocol.REMOTING;
        byte[] buffer = new byte[16_384];
        while (true) {
            byte[] data;
            if (remoting) {
                int length = input.readInt();
                data = ByteBuffer.allocate(length + 4).putInt(length).put(input.readNBytes(length)).array();
            } else {
                int length = input.read(buffer);
                if (length < 0) {
                    return;
                }
                data = Arrays.copyOf(buffer, length);
            }
            Step loss = remoting && fromClient && is(SEND_REQUEST, data) ? network.takeLoss(client) : null;
            if (loss == null) {
                long latency = fromClient ? network.latency(client, server) : network.latency(server, client);
                if (remoting && fromClient && !server.equals(Network.BROKER) && is(PULL_REQUEST, data)) {
                    latency = Math.max(latency, SLAVE_PULL_MS);
                }
                chunks.add(new Chunk(System.currentTimeMillis() + latency, data));
            } else if (loss.flag("noticed")) {
                return;
            }
        }
    }

    private void write(BlockingQueue<Chunk> chunks, Socket to) throws IOException, InterruptedException {
        while (true) {
            Chunk chunk = chunks.take();
            Tasks.sleep(Math.max(0, chunk.dueAt() - System.currentTimeMillis()));
            network.awaitHealed(client, server);
            if (chunk.data() == null) {
                return;
            }
            to.getOutputStream().write(chunk.data());
        }
    }

    /** A frame starts with its length and the length of its header, four bytes each. */
    private static boolean is(Pattern request, byte[] frame) {
        return request.matcher(new String(frame, 8, frame.length - 8, StandardCharsets.ISO_8859_1)).lookingAt();
    }
}
