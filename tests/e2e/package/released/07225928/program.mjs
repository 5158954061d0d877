// A program written against commit 07225928, with the field and a code that it added. It is frozen,
// as are that release's type declarations and the program's results beside it.

export async function program({ load }) {
  const stuckCall = await load(`title    A listener call never returns
topic    orders FIFO 1 queue
group    billing reads orders orderly, handles in 400ms
producer p1 selects by hash
consumer c1 in billing

at 1s    A2 takes 1h
at 2s    p1 sends A1 A2 A3
run      until 5m
`);
  const briefStall = await load(`model    5.3
topic    orders FIFO 4 queues
add      broker b2
series   A message-group order-1001
group    billing reads orders fifo, from first, handles in 50s
producer p1
consumer c1 in billing grpc push
at 2s    p1 sends A1
at 10s   b2 crashes
at 70s   b2 starts
run      until 5m
expect   A1 stored on b2
expect   A1 ack-failed with INVALID_RECEIPT_HANDLE
`);

  const [stuck, brief] = [stuckCall, briefStall].map((run) => {
    run.seek(Infinity);
    return run.diagnose();
  });
  return { remedy: stuck.findings[0].remedies[0].code, noteTypes: brief.notes.map((note) => typeof note) };
}
