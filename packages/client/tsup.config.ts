import { fileURLToPath } from 'node:url'
import type { Options } from 'tsup'
import { packageConfig } from '../../build-settings/package-config.mjs'

const web = { web: 'src/web/index.ts' }
/** Programs get instances of these. The bundler makes them anonymous, so they have the names of their variables. */
const visibleClasses = [
  'AppendReceipt',
  'ArgumentError',
  'CursorShell',
  'GoetheError',
  'HandledDelivery',
  'LogEvent',
  'PermanentError',
  'WaitingEvent',
  'WebClient',
  'WebConsumer',
  'WebDelivery',
  'WebReader',
]

/** No program, server or runtime sees members with these names, so they can get shorter ones. */
const innerMembers =
  `added also answer assertGoingOn assertOpen atMs awaitsServer beginIn bounds callbacks calls changes
  checked closed closeNow comesAgain consumers deadline delivery edits ended enter entry everAnswered
  exchange fail failure forget gate gathers giveWay goToLeader halves handlers handlersEnded idempotency insist
  isOpen isOver items keep keepsOrder lastAction lateEnds matches mayRepeat moved nextDelivery noteAnswer
  noteTimeout notify
  nowMs onAbort onAnswer onEnd onLate onOpen onRetry open options parser part parts path pause
  query reader ready release removed renew request response selector sendExtension sendSettlement
  sequences serverTimeoutMs shut sinceMs span stop take tell times tree turn turnOf turns url
  usesRun wait waitUntilIdle watch withoutCopiesIn`.split(/\s+/)

/** A page checks and sends queries, but matches no event against them. */
const noQueryTree: NonNullable<Options['esbuildPlugins']>[number] = {
  name: 'no-query-tree',
  setup(build) {
    build.onLoad({ filter: /query-tree\.ts$/ }, () => ({ contents: 'export class QueryTree {}' }))
  },
}

// As a dependency typed-emitter would break the types of consumers with `nodenext`, and install rxjs.
const index = packageConfig(
  { index: 'src/index.ts', local: 'src/local.ts' },
  { inlined: ['typed-emitter'], beside: web },
)
const browser = packageConfig(web, { portable: true, declarations: false })

export default (options: Options): Options[] => [
  index(options),
  // A page can load this file as it is, because it has what it needs of core and protocol.
  {
    ...browser(options),
    clean: false,
    // It leaves out the declarations of fields that have no initial value.
    tsconfig: 'tsconfig.web.json',
    noExternal: [/^@goethe\/(core|protocol)/],
    minify: 'terser',
    // Terser names the classes of this build.
    plugins: [],
    esbuildPlugins: [noQueryTree],
    // Methods and visible classes keep their names, for stack traces and consoles. The source map has the others.
    terserOptions: {
      module: false,
      ecma: 2020,
      compress: {
        toplevel: true,
        hoist_funs: true,
        inline: 1,
        reduce_funcs: false,
        lhs_constants: false,
        pure_getters: true,
        pure_funcs: ['Date.UTC', 'TextDecoder'],
        passes: 3,
      },
      mangle: {
        toplevel: true,
        reserved: [...visibleClasses, 'connect'],
        properties: { builtins: true, regex: new RegExp(`^(${innerMembers.join('|')})$`) },
      },
      keep_classnames: true,
    },
    esbuildOptions: (build) => {
      // The sources, so that this build needs no other one before it.
      const noDirectories = new URL('../directory-lock/src/no-directories.ts', import.meta.url)
      build.alias = { '@goethe/directory-lock': fileURLToPath(noDirectories) }
      build.minifyWhitespace = true
      build.minifySyntax = true
      build.pure = ['Date.UTC', 'TextDecoder']
    },
  },
]
