export type Task = (pause: () => Promise<void>) => Promise<void>

/** Runs one task at a time, in order. A task that pauses continues after all others have paused or ended. */
export async function alternate(tasks: readonly Task[]): Promise<void> {
  const waiting: (() => void)[] = []
  const wait = () => new Promise<void>((resolve) => waiting.push(resolve))
  const wakeNext = () => waiting.shift()?.()
  function pause() {
    const woken = wait()
    wakeNext()
    return woken
  }
  const ends = tasks.map((task) =>
    wait()
      .then(() => task(pause))
      .finally(wakeNext),
  )
  wakeNext()
  await Promise.all(ends)
}
