// A user's program whose machines are lab hosts. cloud.json has the API's URL, and the image and size of each machine.
import { readFileSync } from "node:fs";
import * as command from "@pulumi/command";
import { Consortium } from "consortium";

const {
  url,
  images = {},
  size = "small",
  memoryMiB = {},
  labels = {},
  sizes = {},
} = JSON.parse(readFileSync("cloud.json", "utf8"));
const call = (path) =>
  `node -e "fetch('${url}/${path}').then(async (r) => { console.log(await r.text()); process.exitCode = r.ok ? 0 : 1; })"`;

const network = await Consortium.fromStackFile("ledger", {
  machines: (servers) =>
    Object.fromEntries(
      servers.map(({ name, needs, ingress, options }) => {
        const rules = new command.local.Command(`${name}-firewall`, {
          create: `echo ${ingress.map(({ port }) => port).join(" ")}`,
        });
        const vm = new command.local.Command(
          `${name}-vm`,
          {
            create: call(`create/${name}/${memoryMiB[name] ?? needs.memoryMiB}`),
            update: call(
              labels[name] ? `label/${name}/${labels[name]}` : `resize/${name}/${sizes[name] ?? size}`,
            ),
            delete: call(`delete/${name}`),
            triggers: [images[name] ?? 1],
            addPreviousOutputInEnv: false,
          },
          { ...options, deleteBeforeReplace: true },
        );
        const { id, address } = vm.stdout.apply(JSON.parse);
        return [name, { resource: vm, id, address, dependsOn: [rules] }];
      }),
    ),
});

export const { operations, connectionProfiles } = network.outputs;
