export default { serverExternalPackages: ['goethe'] }
