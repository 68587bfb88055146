// Starts the clock of each process at CONSORTIUM_TEST_DATE, so that the fixtures' certificates never become due for renewal.
const offset = Date.parse(process.env.CONSORTIUM_TEST_DATE) - Date.now();
const { now } = Date;
Date.now = () => now() + offset;
globalThis.Date = new Proxy(Date, {
  construct: (real, args, target) => Reflect.construct(real, args.length > 0 ? args : [Date.now()], target),
});
