import { docker } from "../../../dev/lab/docker.js";
import { containerOf } from "../../../dev/lab/lab.js";
import type { WefeSettings } from "../../../src/config/wefe/schema.js";
import { cachePath, checkoutPath } from "../../../src/runtime/checkout.js";
import { changedContainers, onHost, onHosts } from "../../e2e/support/hosts.js";
import { retryUntil } from "../../support/load/load.js";
import type { Edit } from "../edits.js";
import type { Scenario, ScenarioContext } from "../scenario.js";
import { summaryText, type TestEnvironment } from "../test-environment.js";

const subnet = "172.29.0.0/16";

const editWefe =
  (edit: (wefe: WefeSettings) => unknown): Edit =>
  (config) =>
    void edit(Object(config)["consortium:wefe"]);

/** Starts the package's databases on d1 by hand, as a database team would have. @returns the host's address */
async function startDatabases({ lab }: TestEnvironment): Promise<string> {
  const host = containerOf(lab, "d1");
  await docker(["cp", checkoutPath("dev", "lab", "wefe-package", "files"), `${host}:/srv/wefe`]);
  await docker(["cp", cachePath("wefe-package", "x86_64", "allImages.tar"), `${host}:/srv/images.tar`]);
  const run = "docker run --detach --network host --name";
  await onHost(
    "d1",
    `cd /srv/wefe; docker load --input ../images.tar
    ${run} mysql --env-file mysql/mysql.env -v "$PWD/mysql/init:/docker-entrypoint-initdb.d" wefe-fixture/mariadb:10.11
    ${run} redis -v "$PWD/redis:/etc/redis" wefe-fixture/redis:7.0 redis-server /etc/redis/redis.conf
    ${run} clickhouse wefe-fixture/clickhouse-stand-in:22.8 clickhouse
    ${run} mongo wefe-fixture/mongo-stand-in:5.0.21 mongo`,
  );
  await retryUntil(Date.now() + 120_000, () =>
    onHost("d1", "docker exec mysql mysqladmin ping -h 127.0.0.1 -u wefe -pwefepass"),
  );
  return (await onHost("d1", "hostname -i")).trim();
}

/** Returns the ID that a member's board has stored at its first start. */
async function memberId(host: string, container: string): Promise<string> {
  const query = "SELECT value FROM global_config WHERE name = 'member_id'";
  return (
    await onHost(host, `docker exec ${container} mysql -N -uwefe -pwefepass wefe_board -e "${query}"`)
  ).trim();
}

/** Runs `pulumi up`, and checks that the network is healthy and converged. @returns the new or replaced containers */
async function update({ testEnv, findings }: ScenarioContext): Promise<string[]> {
  const before = await testEnv.containers();
  await testEnv.up("--skip-preview=false");
  await testEnv.stack.consortium("status");
  await testEnv.stack.consortium("drift");
  findings.rerun(summaryText((await testEnv.up("--expect-no-changes")).text));
  return changedContainers(before, await testEnv.containers());
}

export const wefeChanged: Scenario = {
  name: "wefe-changed",
  title:
    "a union uses an existing MongoDB; a member with an existing MySQL, Redis and ClickHouse is added; the subnet changes; the closed-source services are stubs",
  holds:
    "existing databases are used and not deployed; the added member restarts nothing of the others; both members keep their IDs in the new subnet",
  starts: "nothing",
  testEnv: "wefeLarge",
  async run(stage) {
    const { testEnv, findings } = stage;
    const databases = await startDatabases(testEnv);
    await testEnv.configurePermanently(
      editWefe(({ union }) => Object.assign(union, { existing: { mongodb: databases } })),
    );
    findings.expect(!(await update(stage)).includes("union-mongo"), "the stack has deployed its own MongoDB");

    const existing = { mysql: databases, redis: databases, clickhouse: databases };
    await testEnv.configurePermanently(
      editWefe(({ members }) => Object.assign(members, { beta: { server: "m2", existing } })),
    );
    const added = await update(stage);
    findings.note(`the added member has ${added.length} containers`);
    findings.expect(
      added.length > 0 && added.every((name) => /^beta-(?!mysql|redis|clickhouse)/.test(name)),
      `adding a member created ${added.join(", ")}`,
    );
    const memberIds = async () => [
      await memberId("m1", `${testEnv.stack.name}-alpha-mysql`),
      await memberId("d1", "mysql"),
    ];
    const ids = await memberIds();
    findings.expect(new Set(["", ...ids]).size === 3, `the members have the IDs ${ids.join(", ")}`);

    await testEnv.configurePermanently(editWefe((wefe) => Object.assign(wefe, { subnet })));
    findings.note(`the new subnet replaced ${(await update(stage)).length} containers`);
    const subnets = await onHosts(
      "docker network inspect --format '{{range .IPAM.Config}}{{.Subnet}}{{end}}' $(docker network ls -q --filter type=custom)",
      ["u1", "m1", "m2"],
    );
    for (const [host, found] of Object.entries(subnets))
      findings.expect(found.trim() === subnet, `${host} has ${found}`);
    findings.expect((await memberIds()).join() === ids.join(), "a member's ID has changed");

    await testEnv.destroyUnprotected();
    findings.expect((await memberId("d1", "mysql")) === ids[1], "the teardown changed the existing MySQL");
    await onHost("d1", "docker rm -fv mysql redis clickhouse mongo; docker image prune --all --force");
  },
};
