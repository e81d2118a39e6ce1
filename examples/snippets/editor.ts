import ts from 'typescript'

export interface Hover {
  text: string
  /** Returns the texts of the tags with this name, such as 'example'. */
  tagged(name: string): string[]
}

export interface Editor {
  errorsIn(program: string): string[]
  hoverAt(program: string, offset: number): Hover
  close(): void
}

const settings: ts.CompilerOptions = {
  strict: true,
  noUncheckedIndexedAccess: true,
  exactOptionalPropertyTypes: true,
  skipLibCheck: true,
  module: ts.ModuleKind.NodeNext,
  moduleDetection: ts.ModuleDetectionKind.Force,
  target: ts.ScriptTarget.ES2022,
  lib: ['lib.es2023.d.ts', 'lib.esnext.disposable.d.ts'],
  types: ['node'],
}

/** Opens programs in TypeScript's language service, which reads the declarations of the built package. */
export function openEditor(programs: readonly string[]): Editor {
  const folder = import.meta.dirname.replaceAll('\\', '/')
  const pathOf = (program: string): string => `${folder}/unsaved-${programs.indexOf(program)}.mts`
  const files = new Map(programs.map((program) => [pathOf(program), program]))
  const readFile = (path: string): string | undefined => files.get(path) ?? ts.sys.readFile(path)
  const service = ts.createLanguageService({
    getCompilationSettings: () => settings,
    getCurrentDirectory: () => folder,
    getDefaultLibFileName: ts.getDefaultLibFilePath,
    getProjectVersion: () => '1',
    getScriptFileNames: () => [...files.keys()],
    getScriptVersion: () => '1',
    getScriptSnapshot(path) {
      const text = readFile(path)
      return text === undefined ? undefined : ts.ScriptSnapshot.fromString(text)
    },
    readFile,
    fileExists: (path) => files.has(path) || ts.sys.fileExists(path),
    realpath: (path) => ts.sys.realpath?.(path) ?? path,
  })
  return {
    errorsIn: (program) =>
      [
        ...service.getSyntacticDiagnostics(pathOf(program)),
        ...service.getSemanticDiagnostics(pathOf(program)),
      ].map(({ messageText }) => ts.flattenDiagnosticMessageText(messageText, '\n')),
    hoverAt(program, offset) {
      const { documentation, tags = [] } = service.getQuickInfoAtPosition(pathOf(program), offset)!
      return {
        text: ts.displayPartsToString(documentation),
        tagged: (name) =>
          tags.filter((tag) => tag.name === name).map(({ text }) => ts.displayPartsToString(text)),
      }
    },
    close: () => service.dispose(),
  }
}
