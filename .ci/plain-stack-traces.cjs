// Pulumi's SDK source-maps a stack trace for every promise, which takes a fifth of a preview's CPU time. CI runs
// hundreds of programs, so it uses V8's own formatter. The product and the benchmark do not.
if (process.argv[1]?.includes("@pulumi/pulumi/cmd/run"))
  setImmediate(() => Object.assign(Error, { prepareStackTrace: undefined, stackTraceLimit: 4 }));
