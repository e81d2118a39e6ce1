export default {
  serverExternalPackages: ['goethe'],
  // For a directory: a standalone output would lack the native code of its lock.
  outputFileTracingIncludes: { '/**': ['./node_modules/fs-native-extensions/prebuilds/**'] },
}
