// A program written against commit b892ec1f, with the field and two codes that it added. It is frozen,
// as are that release's type declarations and the program's results beside it.

export async function program({ load }) {
  const silentHost = await load(`title    A host dies without closing its connection
model    5.5
topic    orders FIFO 1 queue
group    billing reads orders orderly, handles in 400ms
producer p1 selects by hash
consumer c1 in billing
consumer c2 in billing

at 5s    c1 vanishes
at 10s   p1 sends A1 A2
run      until 5m
`);
  const resend = await load(`title    The application sends a message again
topic    orders FIFO 1 queue
group    billing reads orders orderly, handles in 400ms
producer p1 selects by hash
consumer c1 in billing

at 2s    p1 sends A1 A2
at 10s   p1 sends A2
run      until 1m
`);

  silentHost.seek(60_000);
  const [{ remedies }] = silentHost.explain('A1').explanations;
  return { remedy: remedies[0].code, cause: resend.diagnose().findings[0].code };
}
