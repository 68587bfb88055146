/** Entry point of the Pulumi program, exported as `consortium/program`. */
import { createRequire, Module } from "node:module";
import { load } from "./bin/bundle.mjs";

const require = createRequire(import.meta.url);

/**
 * Loads a module of the Pulumi SDK on first use instead of at start-up. The SDK's version is pinned, and
 * test/simulated.integration.test.ts fails if a new one loads these modules another way.
 */
function defer(name, exportsOf) {
  const path = require.resolve(`@pulumi/pulumi/${name}`);
  const stub = Object.assign(new Module(path), { loaded: true });
  stub.exports = exportsOf(() => {
    if (require.cache[path] === stub) delete require.cache[path];
    return require(path);
  });
  require.cache[path] ??= stub;
}

// The TypeScript compiler and npm's dependency reader are slow to load, and only serialised functions need them.
defer("typescript-shim.js", (real) => new Proxy({}, { get: (_, key) => real()[key] }));
defer("runtime/closure/codePaths.js", (real) => ({
  computeCodePaths: (...args) => real().computeCodePaths(...args),
}));
// For the same functions, the SDK attaches a debugger to this process, which slows down all code.
(await require("@pulumi/pulumi/runtime/closure/v8Hooks.js").getSessionAsync()).post("Debugger.disable");

export default (await load("index")).default;
