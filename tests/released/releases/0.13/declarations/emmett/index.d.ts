import { ReadEventMetadataWithGlobalPosition, Event, ReadEvent, MessageProcessor, MessageConsumer, AnyEvent, ReactorOptions, EventStore, AggregateStreamOptions, AggregateStreamResultWithGlobalPosition, AppendToStreamOptions, AppendToStreamResultWithGlobalPosition, MessageConsumerOptions, ProjectorOptions, DefaultEventStoreOptions } from "@event-driven-io/emmett";
import { Redaction, Consistency, BasicLogApi } from "@goethe/core";
type GoetheReadEventMetadata = ReadEventMetadataWithGlobalPosition & {
    readonly redacted?: Redaction;
};
interface GoetheRedactedEvent {
    readonly type: string | undefined;
    readonly data: undefined;
    readonly metadata: GoetheReadEventMetadata & {
        readonly redacted: Redaction;
    };
}
type ReplaceRedacted = (event: GoetheRedactedEvent) => Event | undefined;
type GoetheReadEvent<EventType extends Event = Event> = ReadEvent<EventType, GoetheReadEventMetadata>;
type AnyProcessor = MessageProcessor<any, any, any, any>;
interface GoetheEventStore extends EventStore<GoetheReadEventMetadata> {
    aggregateStream<State, EventType extends Event, StoredType extends Event = EventType>(streamName: string, options: AggregateStreamOptions<State, EventType, GoetheReadEventMetadata, StoredType>): Promise<AggregateStreamResultWithGlobalPosition<State>>;
    appendToStream<EventType extends Event, StoredType extends Event = EventType>(streamName: string, events: EventType[], options?: AppendToStreamOptions<bigint, EventType, StoredType>): Promise<AppendToStreamResultWithGlobalPosition>;
    consumer(options?: MessageConsumerOptions): GoetheEventConsumer;
}
type GoetheHandlerContext = {
    eventStore: GoetheEventStore;
};
interface GoetheEventConsumer extends MessageConsumer {
    readonly consumerId: string;
    readonly isRunning: boolean;
    readonly processors: readonly AnyProcessor[];
    reactor<EventType extends AnyEvent = AnyEvent>(options: ReactorOptions<EventType, GoetheReadEventMetadata, GoetheHandlerContext>): AnyProcessor;
    projector<EventType extends AnyEvent = AnyEvent>(options: ProjectorOptions<EventType, GoetheReadEventMetadata, GoetheHandlerContext>): AnyProcessor;
    start(): Promise<void>;
    stop(): Promise<void>;
    close(): Promise<void>;
}
interface GoetheEventStoreOptions extends DefaultEventStoreOptions<GoetheEventStore> {
    tags?: ((event: Event, streamName: string) => readonly string[]) | undefined;
    consistency?: Consistency | undefined;
    replaceRedacted?: ReplaceRedacted | undefined;
}
declare function getGoetheEventStore(log: BasicLogApi, options?: GoetheEventStoreOptions): GoetheEventStore;
export { getGoetheEventStore };
export type { GoetheEventConsumer, GoetheEventStore, GoetheEventStoreOptions, GoetheHandlerContext, GoetheReadEvent, GoetheReadEventMetadata, GoetheRedactedEvent };
