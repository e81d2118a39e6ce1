/** The version of Goethe. The build copies the text, so that a bundle needs no package.json. */
export { version } from '../../../package.json'
