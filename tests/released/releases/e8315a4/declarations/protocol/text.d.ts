declare function bytesOfBase64(text: string): Uint8Array | undefined;
declare function bytesOfHex(text: string): Uint8Array | undefined;
declare function isJson(text: string): boolean;
declare function compactJson(text: string): string;
declare function indentJson(text: string): string;
declare function elementsOfJson(text: string): string[];
declare function membersOfJson(text: string): Map<string, string>;
declare function quoteJsonMembers(text: string, name: string): string;
declare function lostNumberOfJson(text: string): string | undefined;
interface ShownEncoding {
    readonly encoding: "utf-8" | "utf-16le" | "utf-16be" | "utf-32";
    readonly markBytes: number;
}
declare const encodingBytes = 4;
declare function encodingOf(start: Uint8Array): ShownEncoding;
declare function decodeText(bytes: Uint8Array, charset?: string): string;
export { bytesOfBase64, bytesOfHex, compactJson, decodeText, elementsOfJson, encodingBytes, encodingOf, indentJson, isJson, lostNumberOfJson, membersOfJson, quoteJsonMembers };
export type { ShownEncoding };
