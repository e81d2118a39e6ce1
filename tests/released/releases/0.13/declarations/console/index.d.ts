interface PageFile {
    readonly type: string;
    readonly text: string;
}
declare const pageFiles: ReadonlyMap<string, PageFile>;
export { pageFiles };
export type { PageFile };
