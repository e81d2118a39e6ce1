import { E as EventQuery, a as EventAttributes, b as EventQueryItem } from "./read-api-CKI4iON8.js";
interface Item {
    readonly types: readonly {
        readonly text: string;
    }[] | undefined;
    readonly tags: readonly {
        readonly text: string;
    }[];
}
declare class QueryTree {
    #private;
    constructor(items: readonly Item[]);
    matches(type: string | undefined, tags: readonly string[]): boolean;
}
interface Term {
    readonly text: string;
    readonly bytes: Uint8Array;
}
interface QueryTerms {
    readonly types: readonly Term[] | undefined;
    readonly tags: readonly Term[];
}
interface CheckedQuery {
    readonly items: readonly QueryTerms[];
    readonly tree?: () => QueryTree;
}
declare function checkQuery(match: EventQuery | undefined): CheckedQuery | undefined;
declare function queryOf(items: readonly QueryTerms[]): CheckedQuery;
declare function termsOf(items: readonly (QueryTerms | EventQueryItem)[]): number;
declare function isMatch(query: CheckedQuery, attributes: EventAttributes | undefined): boolean;
declare function itemsOf({ items }: CheckedQuery): EventQueryItem[];
export { isMatch as a, checkQuery as c, itemsOf as i, queryOf as q, termsOf as t };
export type { CheckedQuery as C, QueryTerms as Q, Term as T };
