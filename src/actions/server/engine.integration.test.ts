import { execFileSync } from "node:child_process";
import { existsSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { findEnginePackage } from "./engine.js";

const hasTools = ["dnf", "rpmbuild", "createrepo_c"].every((name) => existsSync(`/usr/bin/${name}`));

test.skipIf(!hasTools).each([
  { packages: ["podman-docker 5.2.2"], found: "dnf" },
  { packages: ["podman-docker 5.2.2", "docker-ce 9.1", "docker-ce 27.5.1"], found: "dnf docker-ce 27.5.1" },
])(
  "in a dnf repository with $packages, which all provide docker, the result is: $found",
  ({ packages, found }) => {
    const folder = mkdtempSync(join(tmpdir(), "dnf-"));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    const sh = (input: string) =>
      execFileSync("sh", ["-e"], { input, cwd: folder, encoding: "utf8", stdio: "pipe" });
    for (const [name, version] of packages.map((one) => one.split(" "))) {
      const spec = `Name: ${name}\nVersion: ${version}\nRelease: 1\nSummary: -\nLicense: MIT\nBuildArch: noarch\nProvides: docker\n%description\n%files\n`;
      writeFileSync(join(folder, "empty.spec"), spec);
      sh(`rpmbuild -bb --define '_topdir ${folder}' --define '_dbpath ${folder}/db' empty.spec`);
    }
    mkdirSync(join(folder, "root"));
    // The real dnf, confined to the temporary directory.
    const printed = sh(`createrepo_c RPMS >&2
dnf() { /usr/bin/dnf --installroot ${folder}/root --releasever 9 --repofrompath local,${folder}/RPMS --repo local "$@"; }
dnf -q makecache >&2 </dev/null
has() { [ "$1" = dnf ]; }
${findEnginePackage}
find_engine_package
echo $manager $package $version`);
    expect(printed).toBe(`${found}\n`);
  },
);
