import { quorumRulesOf } from "../networks.js";
import { backupStages, isOutage, quorumOfService } from "../plan/backup.js";
import type { Plan } from "../plan/model/plan.js";
import type { PlannedService } from "../plan/model/service.js";
import { channelsOf } from "./availability/channels.js";
import { outagesOfStopping } from "./availability/evaluate.js";
import { unavoidableOutage } from "./quorum/may-restart.js";

/** Returns the services that a backup of the healthy network stops, and without which no application can commit. */
export function indispensableInBackup(plan: Plan): string[] {
  const channels = channelsOf(plan);
  const isNeeded = (service: PlannedService) => {
    const quorum = quorumOfService(plan, service);
    const orders = quorum && channels.some(({ quorums }) => quorums.includes(quorum.name));
    return (
      outagesOfStopping(channels, [service.name]).length > 0 ||
      (orders && unavoidableOutage(quorum, quorumRulesOf(quorum.kind)) !== undefined)
    );
  };
  return backupStages(plan)
    .flatMap((stage) => (isOutage(stage) ? stage.services : stage.services.filter(isNeeded)))
    .map(({ name }) => name);
}
