// A program written against commit 3ea264bd, with the fields that it added. It is frozen, as are
// that release's type declarations and the program's results beside it.

export async function program({ load }) {
  const run = await load(`topic orders FIFO 1 queue
group billing reads orders concurrent, handles in 400ms
producer p1 selects by hash
consumer c1 in billing
at 2s A1 takes 3s
at 2s p1 sends A1 A2 every 1s
run until 1m
`);
  run.seek(Infinity);

  const { early, late, mismatched_transactions, total } = run.summary();
  const { unaddressed, summary, findings: [finding] } = run.diagnose();
  return {
    summary: { early, late, mismatched_transactions, unaccounted: total.account.unaccounted },
    diagnosis: { unaddressed, account: summary.total.account },
    finding: { consumer: finding.consumer, harmful: finding.remedies[0].harmful },
  };
}
