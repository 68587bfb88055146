import { isIP } from "node:net";
import * as pulumi from "@pulumi/pulumi";
import { ActionResource } from "../../src/program/action.js";
import type { MonitoringArgs } from "../../src/program/networks.js";
import { serviceReady } from "../../src/program/service/ready.js";
import type { MonitoringOutputs } from "../../src/program/stack-outputs.js";
import { sha256 } from "../../src/protocols/formats/sha256.js";
import { readBundled } from "../../src/runtime/checkout.js";
import { localAddress } from "../../src/runtime/host.js";
import { asHost } from "../../src/runtime/pod.js";
import { monitoringType } from "../../src/state/component.js";
import { warningDays } from "../../src/topology/health/drift/certificates.js";
import { exportables, leafLifetime } from "../../src/topology/networks.js";
import { withAlertmanagerDefaults } from "../../src/topology/plan/monitoring/alertmanager.js";
import { monitoringPhase } from "../../src/topology/plan/monitoring/roles.js";
import { monitoringMaterial } from "../../src/topology/plan/monitoring/service-parts.js";
import type { MonitoredCertificate, TlsFiles } from "../../src/topology/plan/monitoring/types.js";
import { CertificateAuthority, type LeafArgs, profiles } from "../pki/certificate-authority.js";

/** The exporters with their own CA, and Prometheus with Alertmanager or the objects for the Prometheus Operator. */
export class Monitoring extends pulumi.ComponentResource implements MonitoringOutputs {
  readonly client: pulumi.Output<TlsFiles>;
  readonly certificates: pulumi.Output<Readonly<Record<string, string>>>;

  constructor(name: string, args: MonitoringArgs, opts?: pulumi.ComponentResourceOptions) {
    super(monitoringType, name, {}, opts);
    const { plan, target, alertmanagerConfig } = args;
    const own = { parent: this };
    const lifetime = leafLifetime(plan);
    const services = plan.services.filter(({ phase }) => phase === monitoringPhase);
    const material = new Map(args.material);
    const expiry: Record<string, pulumi.Output<string>> = {};
    const ca = new CertificateAuthority(
      `${name}-ca`,
      { commonName: "monitoring ca", organization: "consortium", protect: false, lifetime },
      own,
    );
    const issue = (holder: string, leaf: Pick<LeafArgs, "profile" | "dnsNames" | "ipAddresses">) => {
      const pair = ca.issue(`${name}-${holder}`, { commonName: holder, organization: "consortium", ...leaf });
      const names = monitoringMaterial.tls(holder);
      material
        .set(names.ca, ca.certificatePem)
        .set(names.certificate, pair.certificatePem)
        .set(names.key, pair.keyPem);
      expiry[`${name} ${holder}`] = pair.notAfter;
      return pair;
    };
    const client = issue("client", { profile: profiles.tlsClient });
    for (const { name: holder, ports } of services.filter(({ role }) => role === "exporter")) {
      const addresses = [...new Set(ports.flatMap((port) => [port.address, localAddress(port)]))];
      // Without client authentication, so that one organisation's server cannot query another's.
      issue(holder, {
        profile: profiles.tlsServer,
        dnsNames: [holder, ...addresses.filter((address) => !isIP(address))],
        ipAddresses: addresses.filter((address) => isIP(address)),
      });
    }
    this.client = pulumi.secret({
      ca: ca.certificatePem,
      certificate: client.certificatePem,
      key: client.keyPem,
    });
    this.certificates = pulumi
      .all([args.certificates, pulumi.output(expiry)])
      .apply(([a, b]) => ({ ...a, ...b }));

    const exportable = new Map(
      exportables(plan).map(({ resource: _resource, from: _from, ...one }) => [one.certificate, one]),
    );
    const monitored = ([holder, notAfter]: readonly [string, string]): MonitoredCertificate => {
      const expiresMs = Date.parse(notAfter);
      const warnsMs = expiresMs - warningDays(holder, lifetime) * 86_400_000;
      return { name: holder, expiresMs, warnsMs, exportable: exportable.get(holder) };
    };
    material.set(monitoringMaterial.script, pulumi.output(readBundled("exporter.mjs")));
    material.set(
      monitoringMaterial.certificates,
      this.certificates.apply((known) => JSON.stringify(Object.entries(known).sort().map(monitored))),
    );
    material.set(monitoringMaterial.trust, pulumi.output(JSON.stringify(args.trust)));
    // The container's public hash covers the file. The comment salts it, because a password may be guessable.
    const config = pulumi.secret(
      client.keyPem.apply((key) =>
        alertmanagerConfig ? `# ${sha256(key)}\n${withAlertmanagerDefaults(alertmanagerConfig)}\n` : "",
      ),
    );
    material.set(monitoringMaterial.alertmanager, config);

    // One resource holds the long list of dependencies.
    const networksReady = new pulumi.Stash(
      `${name}-start`,
      { input: true },
      { ...own, dependsOn: [...args.after] },
    );
    for (const service of services) {
      const server = target.server(service.server);
      const after: pulumi.Resource[] = [networksReady];
      if (service.role === "alertmanager") {
        const spec = { server: asHost(server.forActions), image: target.imageOf(service) };
        after.push(
          new ActionResource(
            `${name}-alertmanager-config`,
            { action: "gate:AlertmanagerConfig", spec, secrets: { config } },
            own,
          ),
        );
      }
      serviceReady(service, server, target.service(service, { material, after, ...own }), own);
    }
    if (plan.monitoring) target.monitor?.(this.client, { ...own, dependsOn: [networksReady] });
    this.registerOutputs({});
  }
}
