/** Returns all cluster metrics as a scraper sees them on a new member, for the documentation. */
export async function describeClusterMetrics(): Promise<string> {
  const serving = await import('@goethe/cluster/serving')
  return serving.describeClusterMetrics()
}
