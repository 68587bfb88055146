/** The Pulumi type of the `Consortium` component. It is part of the URN of every resource in the component. */
export const componentType = "consortium:index:Consortium";

/** The Pulumi type of the action that pins a machine. It is outside the component, which cannot be planned before it. */
export const machineType = "consortium:server:Machine";

/** The Pulumi type of the monitoring component. */
export const monitoringType = "consortium:monitoring:Monitoring";

/** Set to a stack's name by the operator, so that `pulumi up` creates the machines for a restore, and no new network. */
export const machinesOnlyVariable = "CONSORTIUM_MACHINES_ONLY";
