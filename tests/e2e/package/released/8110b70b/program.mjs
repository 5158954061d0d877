// A program written against commit 8110b70b, with the fields and the code that it added. It is frozen,
// as are that release's type declarations and the program's results beside it.

export async function program({ load }) {
  const disorder = await load(`topic orders FIFO 1 queue
group billing reads orders concurrent, handles in 1s
producer p1 selects by hash
consumer c1 in billing
at 2s A1 takes 3s
at 2s A2 takes 3s
at 2s p1 sends A1 A2 A3 every 200ms
at 8s p1 sends B1 B2 every 200ms
run until 1m
`);
  const crash = await load(`topic orders FIFO 1 queue
group billing reads orders orderly, handles in 400ms
producer p1 selects by hash
consumer c1 in billing
consumer c2 in billing
at 2s p1 sends A1 A2 A3
at 3s c1 crashes
run until 2m
`);

  const figures = [disorder, crash].map((run) => {
    run.seek(Infinity);
    const { out_of_order, overtaken, overlapped, duplicates, stale_duplicates } = run.summary().total;
    return { out_of_order, overtaken, overlapped, duplicates, stale_duplicates };
  });

  const remedies = crash.diagnose().findings.flatMap((finding) => finding.remedies);
  return { figures, hasShorterLease: remedies.some((remedy) => remedy.code === 'shorter-lease') };
}
