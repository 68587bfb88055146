import { describe, expect, test } from "vitest";
import { findingsOf, readKeys, readText, serviceText } from "../../../../test/support/artifacts/compose.js";
import { packageOf } from "../../../../test/support/topology/wefe/package.js";
import { composeDirectories, readComposePackage } from "./package.js";

const reading = { vendorRoot: "/opt/wefe" };

/** A synthetic package in the vendor's layout: one directory per service, and networks at the top level. */
const files = {
  "docker-compose.yml": "networks:\n  wefe:\n    ipam:\n      config:\n        - subnet: 172.30.0.0/16\n",
  ".env": "VERSION=3.8.3\nTZ=Asia/Shanghai\n",
  "rundis-cli": "#!/bin/sh\n",
  "mysql/docker-compose.yml": `services:
  mysql:
    image: mysql:5.7
    ports: ["3306:3306"]
    volumes: ["/data/mysql:/var/lib/mysql", "./init.sql:/docker-entrypoint-initdb.d/init.sql:ro"]
    networks: [wefe]
networks: { wefe: { external: true } }
`,
  "mysql/init.sql": "-- nothing\n",
  "wefe-board-service/.env": "VERSION=3.8.6\n",
  "wefe-board-service/docker-compose.yml": `x-java: &java
  restart: always
  environment: &env { TZ: "\${TZ}" }
services:
  wefe-board-service:
    <<: *java
    image: wefe/board:\${VERSION}
    environment:
      <<: *env
      JAVA_OPTS: "-Xmx2g"
    extra_hosts: { mysql.service: 127.0.0.1, host.service: 127.0.0.1 }
    volumes: ["./config:/opt/config"]
    networks: { wefe: }
networks: { wefe: { external: true } }
`,
  "wefe-board-service/config/application.properties": "wefe.union.base-url=http://127.0.0.1:8086/\n",
};

test("every directory with a compose file is read, with its variables, anchors and merges", () => {
  const { services, networks, findings } = readComposePackage(packageOf(files), reading);
  expect(findings).toEqual([]);
  expect(networks.filter(({ owner }) => owner === "package")).toEqual([
    {
      name: "wefe",
      place: { file: "docker-compose.yml", line: 2 },
      subnet: "172.30.0.0/16",
      owner: "package",
    },
  ]);
  expect(services.map(({ name, folder, place }) => ({ name, folder, place }))).toEqual([
    { name: "mysql", folder: "mysql", place: { file: "mysql/docker-compose.yml", line: 2 } },
    {
      name: "wefe-board-service",
      folder: "wefe-board-service",
      place: { file: "wefe-board-service/docker-compose.yml", line: 5 },
    },
  ]);
  expect(services[1]).toMatchObject({
    image: "wefe/board:3.8.6",
    env: { TZ: "Asia/Shanghai", JAVA_OPTS: "-Xmx2g" },
    hosts: { "mysql.service": "127.0.0.1", "host.service": "127.0.0.1" },
    mounts: [{ kind: "package", source: "wefe-board-service/config", path: "/opt/config", access: "write" }],
    attachment: { kind: "bridge", network: "wefe", aliases: [] },
  });
});

test("explicit variables override those from files", () => {
  const { services } = readComposePackage(packageOf(files), { ...reading, variables: { VERSION: "9" } });
  expect(services[1]?.image).toBe("wefe/board:9");
});

test("directories of unused services are not read", () => {
  const broken = packageOf({ ...files, "broken/docker-compose.yml": "services: [" });
  expect(composeDirectories(broken)).toEqual(["", "broken", "mysql", "wefe-board-service"]);
  expect(readComposePackage(broken, reading).findings).toMatchObject([{ rule: "compose-yaml" }]);
  expect(readComposePackage(broken, { ...reading, folders: ["mysql"] })).toMatchObject({
    findings: [],
    services: [{ name: "mysql" }],
  });
});

describe("YAML", () => {
  test.each([
    { text: "a: b: c", message: "not valid YAML", line: 1 },
    { text: "services:\n  a: { image: a }\n  a: { image: b }", message: "duplicate key", line: 3 },
    { text: "services:\n  a: *nowhere", message: "unresolved or circular alias (*)", line: 2 },
    {
      text: "services:\n  a: &a\n    image: a\n    x-b: *a",
      message: "unresolved or circular alias (*)",
      line: 4,
    },
    { text: "services:\n  a: { image: !reset null }", message: "unsupported tag (!)", line: 2 },
    {
      text: "services:\n  a: { image: a, user: 0755 }",
      message: "a number with a leading 0 has different values in YAML 1.1 and 1.2",
      line: 2,
    },
    { text: "services:\n  a: { <<: 1, image: a }", message: "`<<` merges maps only", line: 2 },
  ])("invalid YAML is reported with the message $message", ({ text, message, line }) => {
    expect(readText(text).findings).toMatchObject([
      { path: `wefe.package: board/docker-compose.yml:${line}`, rule: "compose-yaml", message },
    ]);
  });

  test("explicit keys override merged keys, and earlier merged maps override later ones", () => {
    const text = `x-a: &a { image: a, user: a }
x-b: &b { image: b, user: b, hostname: b }
services: { board: { <<: [*a, *b], image: own } }`;
    expect(readText(text).services[0]).toMatchObject({ image: "own", options: { user: "a", hostname: "b" } });
  });

  test("exponential alias expansion is rejected", () => {
    const levels = Array.from({ length: 9 }, (_, at) => {
      const below = at === 0 ? "x" : `*l${at - 1}`;
      return `x-${at}: &l${at} [${Array.from({ length: 9 }, () => below).join(", ")}]`;
    });
    expect(readText(levels.join("\n")).findings).toMatchObject([{ message: "too many values" }]);
  });

  test.each([
    { text: `x-a: ${"[".repeat(5000)}`, message: "maps and lists are nested too deeply" },
    { text: `x-a:\n  ${"- ".repeat(40)}a`, message: "maps and lists are nested too deeply" },
    { text: `x-a: [${"1,".repeat(100_001)}]`, message: "too many values" },
  ])("a file past a limit has one error: $message", ({ text, message }) => {
    expect(readText(text).findings).toMatchObject([{ message }]);
  });
});

describe("variables", () => {
  test.each([
    { keys: "user: ${NOBODY}", message: /^the variable NOBODY has no value/, line: 4 },
    { keys: "hostname: a\nuser: ${NOBODY:?who}", message: /^the variable NOBODY must have a value/, line: 5 },
    { keys: "user: ${1}", message: /^invalid variable after a dollar sign/, line: 4 },
  ])("the variable in $keys is reported with its line", ({ keys, message, line }) => {
    const [finding] = findingsOf(keys);
    expect(finding?.path).toBe(`wefe.package: board/docker-compose.yml:${line}`);
    expect(finding?.message).toMatch(message);
  });

  test.each([
    { keys: "environment: { DB_PASSWORD: Ab$Secret99 }", reported: "a variable in DB_PASSWORD has no value" },
    { keys: "environment: [DB_PASSWORD=Ab$Secret99]", reported: "a variable in DB_PASSWORD has no value" },
    { keys: "command: redis --requirepass Ab$Secret99", reported: "a variable in command has no value" },
    {
      keys: "command: [redis, --requirepass, Ab$Secret99]",
      reported: "a variable in --requirepass has no value",
    },
    { keys: 'environment: { PW: "ab${Secret99!yz" }', reported: "invalid variable after a dollar sign" },
    { keys: "environment: { PW: !Secret99 }", reported: "unsupported tag (!)" },
    { keys: "environment: { PW: !Secret99!x }", reported: "not valid YAML" },
    { keys: "environment: { PW: *Secret99 }", reported: "unresolved or circular alias (*)" },
    { keys: "environment:\n  PW: |Secret99", reported: "not valid YAML" },
    { keys: 'environment: { PW: "a\\uSecret99" }', reported: "not valid YAML" },
  ])("a finding does not reveal a password: $keys", ({ keys, reported }) => {
    const findings = findingsOf(keys);
    expect(findings.map(({ message }) => message)).toContain(reported);
    expect(JSON.stringify(findings)).not.toMatch(/Sec|99/);
  });

  test("a finding does not reveal a password in an .env file", () => {
    const env = { "board/.env": "DB_PASSWORD=Ab$Secret99\nURL=redis://a:b$Secret99@redis" };
    const { findings } = readText("name: $URL", env);
    expect(findings).toMatchObject([
      { message: "a variable in DB_PASSWORD has no value", path: "wefe.package: board/.env:1" },
      { message: "a variable in URL has no value", path: "wefe.package: board/.env:2" },
    ]);
    expect(JSON.stringify(findings)).not.toMatch(/Secret99/);
  });

  test("an invalid line of an .env file is reported", () => {
    expect(readText("services: {}", { "board/.env": "A=1\nno word" }).findings).toEqual([]);
    expect(readText("name: $A", { "board/.env": "A=1\nno word" }).findings).toMatchObject([
      { path: "wefe.package: board/.env:2", rule: "compose-variable" },
    ]);
  });

  test("environment overrides env_file, later files override earlier ones, and a bare name is inherited", () => {
    const keys = "env_file: [a.env, { path: b.env }]\nenvironment: [C=own, HOST_IP, GONE]";
    const { services } = readText(
      serviceText(keys),
      { "board/a.env": "A=1\nB=1\nC=1\nGONE=1", "board/b.env": "B=2\nURL=http://$HOST_IP" },
      { variables: { HOST_IP: "10.0.0.1" } },
    );
    expect(services[0]?.env).toEqual({
      A: "1",
      B: "2",
      C: "own",
      HOST_IP: "10.0.0.1",
      URL: "http://10.0.0.1",
    });
  });

  test("variables in an env_file resolve from .env first, then from `environment`, then from earlier files", () => {
    const keys = "env_file: [a.env, b.env]\nenvironment: { HOST: own, PORT: '3306', NOBODY: }";
    const { services, findings } = readText(
      serviceText(keys),
      { "board/a.env": "DB=wefe\nPORT=1", "board/b.env": "URL=$HOST:$PORT/$DB\nDB" },
      { variables: { HOST: "10.0.0.1" } },
    );
    expect(findings).toEqual([]);
    expect(services[0]?.env).toEqual({ DB: "wefe", PORT: "3306", URL: "10.0.0.1:3306/wefe", HOST: "own" });
  });

  test("numbers, booleans and empty strings become strings in the environment, as in Compose", () => {
    expect(
      readKeys("environment: { A: 1.10, B: true, C: '', D: 08080x, E: 12345678901234567890 }").env,
    ).toEqual({
      A: "1.1",
      B: "true",
      C: "",
      D: "08080x",
      E: "12345678901234567890",
    });
  });

  test("a missing env_file is rejected unless it is optional", () => {
    expect(findingsOf("env_file: none.env")).toMatchObject([
      { message: "references a file that is not in the package", found: "none.env" },
    ]);
    expect(findingsOf("env_file: [{ path: none.env, required: false }]")).toEqual([]);
  });
});

describe("extends", () => {
  const base = `services:
  base:
    image: base
    command: [a]
    environment: [A=1, B=1]
    extra_hosts: { mysql.service: 127.0.0.1 }
    cap_add: [NET_ADMIN]
    dns: 10.0.0.1
    depends_on: [x]
    volumes: ["./lib:/lib", "./data:/data"]
    healthcheck: { test: [CMD, a], interval: 5s }
  middle: { extends: base, hostname: middle }
  loop: { extends: loop }
`;
  const extending = (keys: string) =>
    readText(
      `services:\n  x: { image: x }\n  board: { extends: { file: ../common/base.yml, service: middle }, ${keys} }`,
      { "common/base.yml": base, "common/lib/a.jar": "" },
    );

  test("maps merge by key, lists are concatenated, commands are replaced, and paths stay relative to their file", () => {
    const { services, findings } = extending(
      "command: [b], environment: { B: 2, C: 3 }, extra_hosts: ['host.service=10.0.0.1'], cap_add: [NET_ADMIN, SYS_TIME], dns: [10.0.0.2], depends_on: { x: { condition: service_healthy } }, volumes: ['./own:/data'], healthcheck: { test: [CMD, b] }",
    );
    expect(findings).toEqual([]);
    expect(services.find(({ name }) => name === "board")).toMatchObject({
      image: "base",
      command: ["b"],
      env: { A: "1", B: "2", C: "3" },
      hosts: { "mysql.service": "127.0.0.1", "host.service": "10.0.0.1" },
      dependsOn: [{ service: "x", condition: "healthy" }],
      mounts: [
        { kind: "package", source: "common/lib", path: "/lib" },
        { kind: "data", source: "./own", path: "/data" },
      ],
      healthcheck: { test: ["CMD", "b"], intervalSeconds: 5 },
      options: {
        hostname: "middle",
        capabilities: { add: ["NET_ADMIN", "SYS_TIME"], drop: [] },
        dns: ["10.0.0.1", "10.0.0.2"],
      },
    });
  });

  test("the last duplicate mount wins, and mounts from different directories are distinct", () => {
    const { services } = readText(
      `services:
  one: { image: a, volumes: ["./one:/c"] }
  two: { extends: one, volumes: ["./two:/c"] }
  three: { extends: two, volumes: ["./one:/c"] }
  board: { extends: { file: ../common/docker-compose.yml, service: base }, volumes: ["./config:/c"] }`,
      {
        "common/docker-compose.yml": "services: { base: { image: a, volumes: ['./config:/c'] } }",
        "common/config/a": "",
        "board/config/a": "",
      },
    );
    const mountsOf = (name: string) => services.find((one) => one.name === name)?.mounts;
    expect(mountsOf("three")).toMatchObject([{ source: "./one", path: "/c" }]);
    expect(mountsOf("board")).toMatchObject([{ source: "board/config", path: "/c" }]);
  });

  test("a variable without a value is inherited from .env, not from the base service", () => {
    const files = {
      "common/docker-compose.yml": "services: { base: { image: a, environment: [A=1, B=1] } }",
    };
    const extend = "extends: { file: ../common/docker-compose.yml, service: base }";
    const text = `services: { board: { ${extend}, environment: [A, B] } }`;
    const { services } = readText(text, files, { variables: { A: "outside" } });
    expect(services.find(({ name }) => name === "board")?.env).toEqual({ A: "outside" });
  });

  test.each([
    { extend: "{ file: none.yml, service: base }", message: "references a file that is not in the package" },
    {
      extend: "{ file: /etc/base.yml, service: base }",
      message: "references a file that is not in the package",
    },
    {
      extend: "{ file: ../../base.yml, service: base }",
      message: "references a file that is not in the package",
    },
    { extend: "none", message: "references a service that is not in board/docker-compose.yml" },
    { extend: "board", message: "is circular" },
    { extend: "{ file: ../common/docker-compose.yml }", message: "specifies no service" },
  ])("`extends: $extend` is rejected with the message $message", ({ extend, message }) => {
    expect(findingsOf(`extends: ${extend}`)).toContainEqual(expect.objectContaining({ message }));
  });
});

describe("include", () => {
  const top = (include: string) =>
    readComposePackage(packageOf({ ...files, "docker-compose.yml": `include: ${include}` }), {
      ...reading,
      folders: [],
    });

  test.each([
    "mysql/docker-compose.yml",
    "[./mysql/docker-compose.yml]",
    "[{ path: [mysql/docker-compose.yml] }]",
  ])("the file is included with the syntax %s", (include) => {
    expect(top(include)).toMatchObject({ findings: [], services: [{ name: "mysql", folder: "mysql" }] });
  });

  test("an included file in a service's directory is read once", () => {
    const all = packageOf({ ...files, "docker-compose.yml": "include: [mysql/docker-compose.yml]" });
    expect(readComposePackage(all, reading)).toMatchObject({
      findings: [],
      services: [{ name: "mysql" }, { name: "wefe-board-service" }],
    });
  });

  test.each(["none.yml", "../out.yml", "https://example.com/compose.yml", "oci://a/b"])(
    "including %s is rejected",
    (include) => {
      expect(top(`[${include}]`).findings).toMatchObject([
        {
          path: "wefe.package: docker-compose.yml:1 include[0]",
          message: "references a file that is not in the package",
        },
      ]);
    },
  );
});

describe("unsupported values are rejected", () => {
  test.each([
    { keys: "command: sh a.sh && sh b.sh", message: /^cannot be split into words: `&` outside quotes/ },
    { keys: 'command: redis-server --save ""', message: /^has an empty word/ },
    { keys: "command: []", message: /^clears the image's command/ },
    { keys: "healthcheck: { interval: 5s }", message: /^modifies the image's health check/ },
    { keys: "healthcheck: { test: [curl, a] }", message: /^is not a valid health check/ },
    { keys: "healthcheck: { test: [CMD, a], interval: 5 }", message: /^is not a duration/ },
    { keys: "mem_limit: lots", message: /^is not a size/ },
    { keys: "restart: 'no'", message: /^disables restarts/ },
    { keys: "deploy: { restart_policy: { condition: none } }", message: /^disables restarts/ },
    { keys: "restart: on-failure:3", message: /^limits the number of restarts/ },
    { keys: "restart: sometimes", message: /^is not supported/ },
    { keys: "scale: 2", message: /^requests a replica count other than 1/ },
    { keys: "deploy: { replicas: 2 }", message: /^requests a replica count other than 1/ },
    { keys: "deploy: { mode: global }", message: /^is not supported/ },
    { keys: "network_mode: 'service:a'", message: /^is not supported/ },
    { keys: "network_mode: host\nnetworks: [a]", message: /^cannot be combined with `networks`/ },
    { keys: "networks: [a, b]", message: /^puts the service on several networks/ },
    {
      keys: "depends_on: { board: { condition: service_completed_successfully } }",
      message: /^is not supported/,
    },
    { keys: "extra_hosts: [mysql.service]", message: /^must have exactly one address/ },
    { keys: "extra_hosts: ['a:10.0.0.1', 'a:10.0.0.2']", message: /^gives a a second address/ },
    { keys: "platform: windows/amd64", message: /^is not supported/ },
    { keys: "privileged: maybe", message: /^is neither true nor false/ },
    { keys: "ulimits: { nproc: { soft: 1 } }", message: /^lacks the soft or the hard limit/ },
    { keys: "devices: [/etc/passwd]", message: /^is not a host device/ },
    { keys: "environment: { A: [1] }", message: /^is not a string/ },
    { keys: "ports: 80", message: /^is not a list/ },
    { keys: "deploy: 1", message: /^is not a map/ },
  ])("$keys is rejected", ({ keys, message }) => {
    const findings = findingsOf(keys);
    expect(findings).toHaveLength(1);
    expect(findings[0]?.message).toMatch(message);
    expect(findings[0]?.path).toMatch(/^wefe\.package: board\/docker-compose\.yml:[45] services\.board\./);
  });

  test("a service without an image is rejected", () => {
    expect(readText("services: { board: { user: a } }").findings).toMatchObject([
      { message: "the service has no image" },
    ]);
  });

  test("a service with `build` is reported once", () => {
    expect(readText("services: { board: { build: . } }").findings).toMatchObject([
      { rule: "compose-key", message: "build is not supported: images are loaded from archives" },
    ]);
  });

  test("all findings are reported together", () => {
    expect(findingsOf("build: .\nprivilegd: true\nports: ['53:53/udp']").map(({ path }) => path)).toEqual([
      "wefe.package: board/docker-compose.yml:4 services.board.build",
      "wefe.package: board/docker-compose.yml:5 services.board.privilegd",
      "wefe.package: board/docker-compose.yml:6 services.board.ports[0]",
    ]);
  });
});

describe("a health check can be disabled", () => {
  test.each(["{ disable: true }", "{ test: [NONE] }"])("%s disables the check", (check) => {
    expect(readKeys(`healthcheck: ${check}`).healthcheck).toBe("disabled");
  });
});

describe("limits", () => {
  test.each([
    { keys: "mem_limit: 1g\ndeploy: { resources: { limits: { memory: 2g } } }", limits: { memoryMiB: 2048 } },
    { keys: "mem_limit: 0\ncpus: '0'", limits: {} },
    { keys: "mem_limit: 1000000", limits: { memoryMiB: 1 } },
    { keys: "ulimits: { nofile: -1 }", limits: {} },
  ])("$keys sets the limits $limits", ({ keys, limits }) => {
    expect(readKeys(keys).limits).toEqual(limits);
  });
});

describe("networks", () => {
  test.each([
    { network: "{ ipam: { config: [{ subnet: fd00::/64 }] } }", message: "is not an IPv4 range" },
    { network: "{ ipam: { config: [{ subnet: 172.30.0.0 }] } }", message: "is not an IPv4 range" },
    {
      network: "{ ipam: { config: [{ subnet: 172.30.0.0/16, gateway: 172.30.0.254 }] } }",
      message: "is not Docker's default gateway address",
    },
    { network: "{ driver: macvlan }", message: "is not supported" },
    {
      network: "{ ipam: { config: [{ subnet: 172.30.0.0/16 }, { subnet: fd00::/64 }] } }",
      message: "is a second range",
    },
  ])("the network $network is rejected with the message $message", ({ network, message }) => {
    expect(readText(`networks:\n  wefe: ${network}`).findings).toMatchObject([{ message }]);
  });
});

test.each([
  "restart: unless-stopped",
  "restart: on-failure",
  "deploy: { restart_policy: { condition: any } }",
])("a policy that restarts the service is accepted: %s", (keys) => expect(findingsOf(keys)).toEqual([]));

test("Docker's default gateway may be set explicitly", () => {
  const network = "{ ipam: { config: [{ subnet: 172.30.0.0/16, gateway: 172.30.0.1 }] } }";
  expect(readText(`networks:\n  wefe: ${network}`)).toMatchObject({
    findings: [],
    networks: [{ subnet: "172.30.0.0/16" }],
  });
});

test("duplicate services and undefined dependencies are rejected", () => {
  const twice = packageOf({
    "a/docker-compose.yml": "services: { mysql: { image: a } }",
    "b/docker-compose.yml": "services: { mysql: { image: a, depends_on: [nacos] } }",
  });
  expect(readComposePackage(twice, reading).findings).toMatchObject([
    {
      path: "wefe.package: b/docker-compose.yml:1 services.mysql",
      rule: "compose-service-twice",
      found: "also a/docker-compose.yml:1",
    },
    {
      path: "wefe.package: b/docker-compose.yml:1 services.mysql.depends_on",
      rule: "compose-dependency",
      message: "depends on nacos, which no compose file defines",
    },
  ]);
});

test("if a directory has several compose files, the one that Compose prefers is read and the others are reported", () => {
  const others = {
    "board/docker-compose.yaml": "services: { b: { image: b } }",
    "common/compose.yml": "services: {}",
  };
  const { services, findings } = readText("services: { a: { image: a } }", others);
  expect(services.map(({ name }) => name)).toEqual(["a"]);
  expect(findings).toMatchObject([
    {
      path: "wefe.package: board/docker-compose.yaml",
      rule: "compose-file-twice",
      severity: "warning",
      message: "is ignored because docker-compose.yml takes precedence, as in Compose",
    },
  ]);
});

test("user-defined names may start with x-", () => {
  const { services, networks, findings } = readText(`services:
  x-board:
    image: a
    extra_hosts: { x-host: 10.0.0.1 }
    environment: { x-env: "1" }
    ulimits: { x-limit: 5 }
    networks: { x-net: }
    volumes: ["x-data:/d"]
networks: { x-net: }
volumes: { x-data: { name: shared } }
x-note: 1`);
  expect(findings).toEqual([]);
  expect(networks.map(({ name }) => name)).toEqual(["x-net"]);
  expect(services.find(({ name }) => name === "x-board")).toMatchObject({
    hosts: { "x-host": "10.0.0.1" },
    env: { "x-env": "1" },
    attachment: { network: "x-net" },
    mounts: [{ volume: "shared" }],
    options: { ulimits: { "x-limit": { soft: 5, hard: 5 } } },
  });
});

test("an override file is reported", () => {
  const files = { "board/docker-compose.override.yml": "services: {}" };
  expect(readText("services: {}", files).findings).toMatchObject([
    { path: "wefe.package: board/docker-compose.override.yml" },
  ]);
});
