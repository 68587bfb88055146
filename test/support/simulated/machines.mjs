// A user's program whose machines are local Commands. cloud.json has their inputs, and cloud.log lists their changes.
import { readFileSync } from "node:fs";
import * as command from "@pulumi/command";
import * as pulumi from "@pulumi/pulumi";
import { Consortium } from "consortium";

const {
  images = {},
  size = 1,
  subnet = 1,
  publicSubnet = 1,
  vpc = 1,
  mistake,
} = JSON.parse(readFileSync("cloud.json", "utf8"));

const subnetResource = new command.local.Command(
  "subnet",
  { create: `echo ${vpc}`, delete: "echo remove subnet >>cloud.log", triggers: [vpc] },
  { deleteBeforeReplace: true },
);

function machineFor({ name, options }) {
  const nth = Number(name.slice(1)) + 1;
  const image = images[name] ?? 1;
  const facts = {
    id: `${name}-${image}`,
    address: `10.0.${name === "s0" ? subnet : 1}.${nth}`,
    sshHost: `203.0.${publicSubnet}.${nth}`,
  };
  const run = (action) => `echo ${action} ${name} >>cloud.log; echo '${JSON.stringify(facts)}'`;
  const vm = new command.local.Command(
    `${name}-vm`,
    {
      create: run("create"),
      update: run("update"),
      delete: run("delete"),
      environment: { SIZE: String(size), TOKEN: pulumi.secret("sesame") },
      triggers: [image, subnetResource.stdout],
    },
    { ...(mistake === "options" && name === "s1" ? {} : options), deleteBeforeReplace: true },
  );
  const { id, address, sshHost } = vm.stdout.apply(JSON.parse);
  return { resource: vm, id, address, sshHost };
}

const mistakes = {
  missing: ({ s1: _, ...others }) => others,
  extra: (all) => ({ ...all, s9: all.s1 }),
  twice: (all) => ({ ...all, s1: all.s0 }),
  secret: (all) => ({ ...all, s1: { ...all.s1, address: pulumi.secret(all.s1.address) } }),
  address: (all) => ({ ...all, s1: { ...all.s1, address: all.s0.address } }),
  id: (all) => ({ ...all, s1: { ...all.s1, id: "another" } }),
};

const network = await Consortium.fromStackFile("ledger", {
  machines(servers) {
    const all = Object.fromEntries(servers.map((one) => [one.name, machineFor(one)]));
    return mistakes[mistake]?.(all) ?? all;
  },
});

new command.local.Command("dns", { create: `echo ${Object.values(network.outputs.endpoints).join(" ")}` });
