// `npm run image`: builds the container image and tests it. Needs Debian and root, but neither the
// daemon of a container engine nor an image registry: it creates the base images from Debian
// packages.
//
//     npm run image                          builds and tests the image
//     npm run image -- --output goethe.tar   also writes a file for `docker load`
import { parseArgs } from 'node:util'
import { buildImage } from './build.ts'
import { ContainerTools } from './container-tools.ts'
import { tryImage } from './try.ts'
import { installDebian } from '../programs/install-debian.ts'
import { step } from '../support/step.ts'

const { values } = parseArgs({ options: { output: { type: 'string' } } })
const tools = new ContainerTools()
const image = 'goethe'

const works = {
  tools: {
    title: 'Looking for buildah, podman, runc and debootstrap',
    work: async () => {
      await installDebian(['buildah', 'podman', 'runc', 'debootstrap'])
      return ''
    },
  },
  build: { title: 'Building the image', work: () => buildImage(tools, image) },
  try: { title: 'Testing the image', work: () => tryImage(tools, image) },
  ...(values.output !== undefined && {
    output: {
      title: `Writing ${values.output}`,
      work: () => tools.podman('save', '--output', String(values.output), image),
    },
  }),
}
for (const [name, { title, work }] of Object.entries(works)) {
  const { result } = await step(name, title, work)
  if (result !== 'ok') {
    process.exitCode = 1
    break
  }
}
