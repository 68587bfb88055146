import { runService } from "./run.js";
import { runStore, stores } from "./stores.js";

/** WeFe stub. The only argument selects the service to simulate. */
async function main([name, ...more]: readonly string[]): Promise<void> {
  if (name === undefined || more.length > 0) throw new Error("usage: wefe-stand-in SERVICE");
  const store = Object.hasOwn(stores, name) ? stores[name] : undefined;
  // As PID 1, the process would otherwise ignore these signals while it waits.
  let stop = () => {};
  for (const signal of ["SIGTERM", "SIGINT"] as const)
    process.once(signal, () => {
      stop();
      process.exit(0);
    });
  stop = store
    ? await runStore(name, store)
    : await runService(name, {
        config: process.env.STUB_CONFIG ?? "/opt/service/config",
        logs: `/data/logs/${name}`,
        waitSeconds: Number(process.env.STUB_WAIT_SECONDS ?? "30"),
        receiptSeconds: Number(process.env.STUB_RECEIPT_SECONDS ?? "20"),
        emptyBlockMs: Number(process.env.STUB_EMPTY_BLOCK_MS ?? "500"),
      });
}

main(process.argv.slice(2)).catch((error: unknown) => {
  console.error(
    `-${new Date().toISOString()} -ERROR [] [main] stub: ${error instanceof Error ? error.message : error}`,
  );
  process.exit(1);
});
