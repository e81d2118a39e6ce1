import type { RestoreProgress } from '@goethe/bucket'
import type { Output } from './output.js'
import { Progress } from './progress.js'

/** Shows a download from a bucket, whose total grows while the chain is listed. */
export async function withDownload<Result>(
  shell: { readonly notes: Output },
  title: string,
  work: (onProgress: (progress: RestoreProgress) => void) => Promise<Result>,
): Promise<Result> {
  let progress: Progress | undefined
  try {
    return await work(({ bytes, totalBytes }) => {
      progress ??= new Progress(shell, { title, unit: 'bytes', total: totalBytes })
      progress.update(bytes, totalBytes)
    })
  } finally {
    progress?.stop()
  }
}
