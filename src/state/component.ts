/** The Pulumi type of the `Consortium` component. It is part of the URN of every resource in the component. */
export const componentType = "consortium:index:Consortium";

/** The CLI sets this variable to a path, to which `Consortium.create` writes its settings during a preview. */
export const settingsFileVariable = "CONSORTIUM_SETTINGS_FILE";

/** The Pulumi type of the monitoring component. */
export const monitoringType = "consortium:monitoring:Monitoring";
