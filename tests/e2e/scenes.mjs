// The scenes of the first screen. Each name is given in English and in Chinese.

/** For each scene: its tab, the start of its outcome, a button of its control, and the outcome of that. */
export const SCENES = [
  { tab: /^(Order|顺序)$/, outcome: /^(Three threads|三个线程)/, control: /^(Orderly|顺序)$/, other: /^(An orderly consumer|顺序消费)/ },
  { tab: /^(Routing|路由)$/, outcome: /(take different queues|进了不同的队列)/, control: /^(By order ID|按订单号)$/, other: /^(The order ID|订单号)/ },
  { tab: /^(Locks|锁)$/, outcome: /^(After a minute|要等一分钟)/, control: /^(Crash|崩溃)$/, other: /^(After a minute|要等一分钟)/ },
  { tab: /^(Retries|重试)$/, outcome: /(retried in place|原地重试)/, control: /^A2 (succeeds|成功)$/, other: /^(Nothing fails|没有消息失败)/ },
  { tab: /^(Delays|延迟)$/, outcome: /(means 10 seconds|只有 10 秒)/, control: /^(Level|级别) 7$/, other: /^(Level|级别) 7/ },
];

export const sceneTab = (page, name) => page.locator('.welcome-tabs').getByRole('button', { name });
export const sceneControl = (page, name) => page.locator('.welcome-control').getByRole('button', { name });
export const outcome = (page, text = '') => page.getByTestId('outcome').filter({ hasText: text });
