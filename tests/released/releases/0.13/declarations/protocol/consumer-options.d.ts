import { ConsumerOptions } from "@goethe/core";
type ValueKind = "text" | "flag" | "positive" | "natural" | "integer";
interface OptionRow {
    readonly kind: ValueKind | Readonly<Record<string, ValueKind>>;
    readonly idle?: true;
    readonly within?: "limit";
}
type OptionName = Exclude<keyof ConsumerOptions, "match" | "from" | "onWarning" | "signal">;
declare const table: {
    readonly orderBy: {
        readonly kind: "text";
        readonly idle: true;
    };
    readonly inheritProgress: {
        readonly kind: "flag";
        readonly idle: true;
    };
    readonly hold: {
        readonly kind: "flag";
    };
    readonly maxInFlight: {
        readonly kind: "positive";
    };
    readonly ackTimeoutMs: {
        readonly kind: "positive";
    };
    readonly retryDelayMs: {
        readonly kind: "natural";
    };
    readonly retryDelayMsMax: {
        readonly kind: "natural";
    };
    readonly delayFirstRetry: {
        readonly kind: "flag";
    };
    readonly limit: {
        readonly kind: {
            readonly name: "text";
            readonly concurrency: "positive";
            readonly count: "positive";
            readonly perMs: "positive";
        };
    };
    readonly priority: {
        readonly kind: "integer";
        readonly within: "limit";
    };
    readonly limitEach: {
        readonly kind: {
            readonly by: "text";
            readonly concurrency: "positive";
            readonly count: "positive";
            readonly perMs: "positive";
        };
    };
    readonly maxAttempts: {
        readonly kind: "positive";
    };
    readonly deadLetter: {
        readonly kind: "text";
    };
    readonly lastAttemptAlone: {
        readonly kind: "flag";
    };
    readonly aloneMs: {
        readonly kind: "positive";
    };
};
declare const optionRows: [
    OptionName,
    OptionRow
][];
type OptionParameter = {
    [Name in OptionName]: (typeof table)[Name]["kind"] extends string ? Name : `${Name}${Capitalize<keyof NonNullable<ConsumerOptions[Name]> & string>}`;
}[OptionName];
type OptionValue = string | number | boolean;
type OptionQuery = {
    [Parameter in OptionParameter]?: OptionValue | undefined;
};
interface ParameterRow {
    readonly parameter: OptionParameter;
    readonly option: OptionName;
    readonly field?: string;
    readonly kind: ValueKind;
    readonly idle: true | undefined;
}
declare const parameterRows: ParameterRow[];
declare function optionsToQuery(options: ConsumerOptions, use: "take" | "idle"): OptionQuery;
declare function optionsFromQuery(query: OptionQuery): ConsumerOptions;
declare function idleOptionsOf(options: ConsumerOptions): ConsumerOptions;
export { idleOptionsOf, optionRows, optionsFromQuery, optionsToQuery, parameterRows };
export type { OptionName, OptionParameter, OptionQuery, OptionValue, ParameterRow, ValueKind };
