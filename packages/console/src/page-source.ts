/** The build replaces the content of this module with the bundled page: see packages/console/build-page.mjs. */
export const script: string = ''
export const workflowsScript: string = ''
export const styles: string = ''
