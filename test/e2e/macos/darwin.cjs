/** Preloaded into every Node.js process, to impose the constraints of macOS on Linux. */
const fs = require("node:fs");
const os = require("node:os");

Object.defineProperty(process, "platform", { value: "darwin" });
// A Mac's name can change with its network.
os.hostname = () => `mac-${process.pid}.local`;
for (const name of ["readFileSync", "readlinkSync", "readdirSync", "openSync"]) {
  const original = fs[name];
  fs[name] = (path, ...rest) =>
    original(String(path).startsWith("/proc/") ? `/missing${path}` : path, ...rest);
}
require("node:module").syncBuiltinESMExports();
