import { fileURLToPath } from 'node:url'
import type { Options } from 'tsup'
import { packageConfig } from '../../scripts/package-config.mjs'

const web = { web: 'src/web/index.ts' }
/** Programs get instances of these. The bundler makes them anonymous, so they have the names of their variables. */
const visibleClasses = [
  'AppendReceipt',
  'ArgumentError',
  'CursorShell',
  'GoetheError',
  'LogEvent',
  'WaitingEvent',
  'WebClient',
  'WebConsumer',
  'WebDelivery',
  'WebReader',
]

// As a dependency typed-emitter would break the types of consumers with `nodenext`, and install rxjs.
const index = packageConfig(
  { index: 'src/index.ts', local: 'src/local.ts' },
  { inlined: ['typed-emitter'], beside: web },
)
const browser = packageConfig(web, { portable: true, declarations: false })

export default (options: Options): Options[] => [
  index(options),
  // A page can load this file as it is, because it has what it needs of core.
  {
    ...browser(options),
    clean: false,
    noExternal: [/^@goethe\/core/],
    minify: 'terser',
    // The names of functions and visible classes stay, for stack traces and consoles. Checks of arguments and
    // conversions lose theirs, because their errors say what is wrong. So do predicates and makers of errors.
    terserOptions: {
      module: false,
      compress: { toplevel: true, inline: false, reduce_funcs: false, hoist_funs: true, passes: 2 },
      mangle: {
        toplevel: true,
        reserved: visibleClasses,
        // These belong to `Requests`, which no program sees, or are internal members of consumers.
        properties: {
          regex:
            /^(assertGoingOn|everAnswered|mayRepeat|onAnswer|onLate|beginIn|lastAction|sendExtension|sendSettlement|comesAgain|serverTimeoutMs|usesRun|closeNow|nextDelivery|waitUntilIdle|handlersEnded|lateEnds)$/,
        },
      },
      keep_classnames: true,
      keep_fnames:
        /^(?!(check|describe|escape|parse|has|may|opens|reads|is(?!GoetheError))[A-Z]|\w+(Of([A-Z\d]|$)|(Error(?<!isGoetheError)|Answer(InTime)?|Argument|Bytes|Json|Ms\d?|Names?|Query|Renamed|Text)$)|(afterSilence|appendRequest|asThrown|atMostBeyond|joined|mapped|nanoseconds|optionsToSchedule|pathPart|plainCopy|remedyFor|selects)$)/,
    },
    esbuildOptions: (build) => {
      // The sources, so that this build needs no other one before it.
      const noDirectories = new URL('../directory-lock/src/no-directories.ts', import.meta.url)
      build.alias = { '@goethe/directory-lock': fileURLToPath(noDirectories) }
      build.minifyWhitespace = true
      build.minifySyntax = true
    },
  },
]
