import type { AlertRule, Panel } from "../../monitoring/types.js";

/** Returns the rules and panels for Fabric's own metrics (Fabric documentation, Metrics Reference). */
export function fabricMonitoring(own: string, unlessPlanned: string) {
  // A counter appears with its first increment, which `increase` misses. So does every counter of a new target.
  const failures = (metric: string) =>
    `increase(${metric}${own}[2m]) > 0 or (${metric}${own} unless ${metric}${own} offset 2m) and on (stack, service) up${own} offset 2m == 1`;
  const failed = ["chaincode_launch_failures", "chaincode_execute_timeouts"].map(failures).join(" or ");
  const alerts: AlertRule[] = [
    {
      alarm: "chaincode-failures",
      expr: `count by (stack, service, chaincode) (${failed}) ${unlessPlanned}`,
      for: "30s",
      severity: "warning",
      summary: "chaincode {{ $labels.chaincode }} fails on {{ $labels.service }}",
    },
  ];
  const panels: Panel[] = [
    {
      title: "Transactions by validation code",
      expr: `max by (channel, validation_code) (sum by (service, channel, validation_code) (rate(ledger_transaction_count${own}[1m])))`,
      legend: "{{channel}} {{validation_code}}",
      unit: "ops",
    },
    {
      title: "Block commit time, 95th percentile",
      expr: `histogram_quantile(0.95, sum by (service, le) (rate(ledger_block_processing_time_bucket${own}[5m])))`,
      legend: "{{service}}",
      unit: "s",
    },
  ];
  return { alerts, panels };
}
