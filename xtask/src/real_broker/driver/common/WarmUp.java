package lockstep;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** A plan that loads the classes of clients and servers before any time is measured. */
final class WarmUp {
    private static final String CLASSIC = """
        0 topic topic=t type=FIFO read=2 write=2
        0 group group=classic reads=t:* orderly=true
        0 client-setting group=classic max-reconsume-times=1
        0 rule label=A0 outcome=later
        0 producer producer=p selector=hash
        0 start consumer=c group=classic kind=classic
        0 latency from=broker to=c ms=1
        6000 reset group=classic topic=t force=true""";
    private static final String GRPC = """
        0 producer producer=q selector=message-group
        0 producer producer=r selector=hash
        0 use-proxy party=r
        0 group group=push reads=t:* orderly=true
        0 group-setting group=push fifo=true retry-max-times=1 retry-waits=100
        0 group group=loop reads=t:* orderly=false
        0 start consumer=d group=push kind=push
        0 start consumer=e group=loop kind=loop threads=1 max=4 invisible=10000 await=5000""";

    private WarmUp() {}

    static Plan plan(boolean proxy) {
        List<String> lines = new ArrayList<>((proxy ? CLASSIC + "\n" + GRPC : CLASSIC).lines().toList());
        for (String producer : proxy ? List.of("p", "q", "r") : List.of("p")) {
            for (int i = 0; i < 100; i++) {
                lines.add("%d send producer=%s topic=t thread=0 label=A%d message-group=k%d level=0 delay=0 travel=0 bytes=100"
                    .formatted(i * 50, producer, i, i));
            }
        }
        List<Step> steps = lines.stream().map(WarmUp::parse).sorted(Comparator.comparing(Step::at)).toList();
        return new Plan("warm-up", parse("0 scenario until=6000"), steps);
    }

    private static Step parse(String line) {
        return Step.parse(line.replace(' ', '\t'));
    }
}
