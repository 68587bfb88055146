import * as pulumi from "@pulumi/pulumi";
import { runCheck } from "../../src/program/action.js";
import type { ServiceOptions } from "../../src/program/deployment-target.js";
import type { FabricDeployment } from "../../src/program/fabric/deployment.js";
import { defined } from "../../src/program/outputs.js";
import { dataGuard, guardedData } from "../../src/program/service/data-guard.js";
import { requireMaterial } from "../../src/program/service/material.js";
import { serviceReady } from "../../src/program/service/ready.js";
import { material as materialNames } from "../../src/topology/fabric/plan/material.js";
import { issuedIn } from "../../src/topology/fabric/state/pki.js";
import type { Organization } from "./organization.js";

/**
 * The Fabric CA server of an organisation. It needs no node:
 *
 * volume → container → started gate → recorded revocations → ready gate
 */
export class FabricCa extends pulumi.ComponentResource {
  constructor(
    organization: Organization,
    { plan, previous, target, material }: FabricDeployment,
    after: ServiceOptions["after"],
  ) {
    const { planned, pki } = organization;
    const service = defined(
      plan.services.find(({ name }) => name === planned.fabricCa?.service),
      `the Fabric CA of ${planned.name}`,
    );
    const { name, container: physical, ports, ready = [] } = service;
    super("consortium:fabric:FabricCa", name, {}, { parent: organization });
    const { network } = target;
    const server = target.server(service.server);
    const guard = dataGuard(`${name}-data-kept`, server, [service], { network, previous });
    const container = target.service(service, { ...guard, material, parent: this, after });
    const started = serviceReady(
      { ...service, ready: ready.filter(({ kind }) => kind === "http") },
      server,
      container,
      { parent: this, suffix: "started" },
      guardedData([service], network),
    );

    // In a hook, the revocations are no input, so that new ones change no resource.
    const spec = {
      organization: planned.name,
      certificate: requireMaterial(material, materialNames.clientCa(planned.name), name),
      recorded: issuedIn(previous).fabricCaRevocations ?? [],
      service: { name, container: physical, ports, ready },
      server: server.forActions,
      tlsCas: pki.tlsCaBundle,
    };
    const secrets = { key: requireMaterial(material, materialNames.clientCaKey(planned.name), name) };
    const open = [
      new pulumi.ResourceHook(`${name}-open`, () => runCheck({ action: "open-fabric-ca", spec, secrets })),
    ];
    const hooks = { beforeCreate: open, beforeUpdate: open };
    serviceReady(service, server, { ...container, resource: started }, { parent: this, hooks });
    this.registerOutputs({});
  }
}
