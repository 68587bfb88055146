/** On a cluster, the exporter answers a line with a member's name by a line that says whether it has caught up. */

/** The name of the exporter's port for that. */
export const readinessPort = "readiness";

/** The answer for a member that has caught up. Any other answer is the reason, which the pod's events show. */
export const inSyncAnswer = "in sync";
