const memberLabel = /(?<=[{,]member=")(?:[^"\\]|\\.)*/g

/**
 * Replaces the names of members in metrics by numbers from 0, in the order of the names. Alerts and
 * dashboards still get a series for each member.
 */
export function withMemberNumbers(metrics: string): string {
  const names = [...new Set(metrics.match(memberLabel))].sort()
  return metrics.replace(memberLabel, (name) => String(names.indexOf(name)))
}
