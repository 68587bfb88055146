import type { Finding } from "../../../config/findings.js";
import { serviceFinding } from "./findings.js";
import type { DeployedSide, SideService } from "./sides.js";
import type { WefeRootOrganization } from "./types.js";

/** ID of IAM's root organisation in the package's data (WeFe deployment manual, 7.5). */
export const rootOrganizationId = "1550292621900984333";

/** The official MySQL image's variable for the root password. The action reads it inside the container. */
const passwordVariable = "MYSQL_ROOT_PASSWORD";

/** The members whose root organisation name is set automatically. Other members require a manual step. */
export interface RootOrganizations {
  readonly named: readonly WefeRootOrganization[];
  readonly findings: readonly Finding[];
}

/** Finds the members whose root organisation name can be set automatically (WeFe deployment manual, 7.5). */
export function rootOrganizationsOf(
  sides: readonly DeployedSide[],
  services: readonly SideService[],
): RootOrganizations {
  const named: WefeRootOrganization[] = [];
  const findings: Finding[] = [];
  for (const side of sides) {
    if (side.rootOrganization === undefined) continue;
    const own = services.filter((one) => one.side.name === side.name && one.part === "main");
    const mysql = own.find(({ catalogue }) => catalogue.name === "mysql");
    // An existing MySQL is managed externally, and its password is unknown.
    if (mysql === undefined) continue;
    if (!mysql.vendor.env[passwordVariable]) {
      findings.push(noPassword(mysql));
      continue;
    }
    const iam = own.find(({ catalogue }) => catalogue.name === "welab-iam");
    named.push({
      member: side.name,
      name: side.rootOrganization,
      mysql: mysql.name,
      after: [...(iam ? [iam.name] : []), mysql.name],
    });
  }
  return { named, findings };
}

function noPassword({ vendor, side }: SideService): Finding {
  return serviceFinding("wefe-root-organization", vendor, "environment", {
    message: `the root organisation of ${side.name} must be named manually, because ${vendor.name} has no root password in its environment`,
    found: `no ${passwordVariable}`,
    allowed: passwordVariable,
    remedy:
      "follow the plan's manual steps, using the MySQL root password of this WeFe release, then accept this warning",
  });
}

/** Quotes a text for MySQL in its default SQL mode, in which a backslash escapes. */
export const sqlString = (text: string): string => `'${text.replaceAll("\\", "\\\\").replaceAll("'", "''")}'`;
