interface FeatureFacts {
    readonly bit: number;
    readonly content: string;
    readonly isReplicated: boolean;
    readonly isExported: boolean;
    readonly isOptional: boolean;
}
declare const table: {
    readonly attributes: {
        readonly bit: 1;
        readonly content: "events with a type, tags or metadata, cursors over several topics or with many gaps, or replayed dead letters";
        readonly isReplicated: true;
        readonly isExported: true;
        readonly isOptional: false;
    };
    readonly segments: {
        readonly bit: 2;
        readonly content: "large values in the folder `segments`";
        readonly isReplicated: false;
        readonly isExported: false;
        readonly isOptional: true;
    };
    readonly merges: {
        readonly bit: 4;
        readonly content: "merged blocks";
        readonly isReplicated: true;
        readonly isExported: false;
        readonly isOptional: true;
    };
    readonly packs: {
        readonly bit: 8;
        readonly content: "compressed copies of small blocks";
        readonly isReplicated: false;
        readonly isExported: false;
        readonly isOptional: true;
    };
    readonly schedules: {
        readonly bit: 16;
        readonly content: "scheduled events";
        readonly isReplicated: true;
        readonly isExported: true;
        readonly isOptional: false;
    };
    readonly recurrences: {
        readonly bit: 32;
        readonly content: "recurring events";
        readonly isReplicated: true;
        readonly isExported: true;
        readonly isOptional: false;
    };
    readonly idempotency: {
        readonly bit: 64;
        readonly content: "idempotency keys";
        readonly isReplicated: true;
        readonly isExported: true;
        readonly isOptional: false;
    };
    readonly lists: {
        readonly bit: 128;
        readonly content: "cursors over a list of topics";
        readonly isReplicated: true;
        readonly isExported: true;
        readonly isOptional: false;
    };
    readonly fields: {
        readonly bit: 256;
        readonly content: "cursors with tagged fields, such as those with many delayed events";
        readonly isReplicated: true;
        readonly isExported: true;
        readonly isOptional: false;
    };
};
type LogFeature = keyof typeof table;
declare const featureFacts: Readonly<Record<LogFeature, FeatureFacts>>;
declare const logFeatures: readonly LogFeature[];
declare const replicatedFormat: number;
declare function formatOf(features: readonly LogFeature[]): number;
declare function hasFeature(format: number, feature: LogFeature): boolean;
declare function featuresOf(format: number): LogFeature[];
declare function exportVersionOf(features: readonly LogFeature[], isIncrement: boolean): number;
export { featuresOf as a, formatOf as b, exportVersionOf as e, featureFacts as f, hasFeature as h, logFeatures as l, replicatedFormat as r };
export type { LogFeature as L };
