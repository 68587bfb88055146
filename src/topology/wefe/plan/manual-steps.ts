import { endpoint } from "../../../runtime/endpoint.js";
import type { FederationAddresses } from "./addresses.js";
import { rootOrganizationId, sqlString } from "./root-organization.js";
import type { ServicePlan } from "./service.js";
import type { DeployedSide } from "./sides.js";
import { tunnelCommand, tunnelPort } from "./tunnel.js";
import type { WefeContext, WefeManualStep } from "./types.js";

/**
 * Returns the manual setup steps, in order. WeFe stores these settings in databases behind its web UI. Only steps from
 * the vendor's documentation are listed; values that only the UI shows are named, not given. The texts are part of the
 * plan digest, so changing one reruns the revision action.
 * @param named members whose root organisation is named automatically
 */
export function manualSteps(
  sides: readonly DeployedSide[],
  where: FederationAddresses,
  named: readonly string[],
): WefeManualStep[] {
  return sides
    .filter(({ side }) => side === "member")
    .flatMap((side) => [
      ...(named.includes(side.name) ? [] : rootOrganizationStep(side)),
      ...memberSteps(side, where),
    ]);
}

/** The websites with a public password, by service. */
const loginPages: Readonly<Record<string, { readonly path: string; readonly user: string }>> = {
  "iam-portal-web": { path: "/portal/login", user: "superAdmin" },
  "wefe-manager-website": { path: "/manager-website/", user: "the administrator" },
};

/** Returns the steps that open the portals and the manager to other hosts. They precede all other steps. */
export function passwordSteps(
  { settings }: WefeContext,
  planned: readonly ServicePlan[],
  where: FederationAddresses,
): WefeManualStep[] {
  return planned.flatMap(({ origin: { side, catalogue, part }, service }) => {
    const page = loginPages[catalogue.name];
    const port = service.ports.find(({ port, target = port }) => target === 80) ?? service.ports[0];
    if (!page || !port || part !== "main" || where.loginsOf(side) !== "closed") return [];
    const of = side.name;
    const path = side.side === "union" ? "wefe.union" : `wefe.members.${of}`;
    return [
      {
        of,
        where: "A terminal on your machine",
        what: "Open an SSH tunnel with this command, and keep it running during the next step.",
        value: tunnelCommand(settings, side.server, port),
      },
      {
        of,
        where: `http://127.0.0.1:${tunnelPort}${page.path}`,
        what: `Log in as ${page.user}, and change the password of every account that the package has created. Then close the tunnel.`,
      },
      {
        of,
        where: `The stack file, ${path}`,
        what: "Add this line and run pulumi up, which opens the login to other hosts. Then generate the firewall rules again.",
        value: "defaultPasswords: changed",
      },
    ];
  });
}

function rootOrganizationStep({ name, rootOrganization }: DeployedSide): WefeManualStep[] {
  if (rootOrganization === undefined) return [];
  return [
    {
      of: name,
      where: "MySQL, database welab_iam",
      what: "Run this SQL statement to rename the IAM root organisation.",
      value: `update org_info set org_name=${sqlString(rootOrganization)} where id='${rootOrganizationId}';`,
    },
  ];
}

function memberSteps(
  { name, server, parts }: DeployedSide,
  federation: FederationAddresses,
): WefeManualStep[] {
  const own = federation.addressOf(server);
  const host = own.includes(":") ? `[${own}]` : own;
  const apps = ["board", ...parts.filter((part) => part === "serving" || part === "fusion"), "manager"];
  const systemSettings = "Board, 系统设置 (system settings)";
  const steps: WefeManualStep[] = [];
  const add = (where: string, what: string, value?: string) =>
    steps.push({ of: name, where, what, ...(value === undefined ? {} : { value }) });

  for (const app of apps)
    add(
      "IAM, application list",
      `In the home page URL of the ${app} application, replace http://127.0.0.1 with this value. Keep the path.`,
      `http://${host}`,
    );
  add(
    "IAM, SDK接入 (SDK access)",
    "Add an application for the board and grant it the 5 API permissions that the board requires. Note its app ID, AES key, platform public key and RSA key pair.",
  );
  add(
    systemSettings,
    "Set the IAM backend address to this value, and enter the app ID and keys from the previous step.",
    "http://host.service:80",
  );
  add(systemSettings, "Set the address of the flow service.", "http://host.service:5000");
  if (parts.includes("serving"))
    add(
      systemSettings,
      "Set the address of the serving service.",
      "http://host.service:8083/serving-service",
    );
  if (parts.includes("flsql")) {
    add(
      "MySQL, database wefe_board",
      "Enable federated SQL: in the table global_config, set this value in the row with group fl_sql_config and name enable.",
      "true",
    );
    add(
      "Board, calculation engine settings",
      "Set the addresses of the attestation service, the TEE server and the query service, respectively.",
      [51_051, 51_052, 51_053].map((port) => endpoint(own, port)).join(", "),
    );
  }
  if (parts.includes("visualfl"))
    add(
      systemSettings,
      "Set the address of the visual federated learning service.",
      "http://host.service:10002",
    );
  add(
    "Board, 企业设置 (enterprise settings)",
    "Set Gateway Uri to this value. Then join the federation, which registers the member with the union.",
    endpoint(federation.externalAddressOf(server), 50_052),
  );
  if (!federation.union)
    add(
      "Vendor package, iam-portal-web/webapp.conf",
      "Ask the union's operator for the IP address of the union's server. In the locations manager-website and manager-service, replace host.service with that address, and set the port of manager-service to 8085. Then update the package's pinned checksum and run pulumi up.",
    );
  return steps;
}
