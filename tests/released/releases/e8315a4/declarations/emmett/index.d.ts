import { ReadEventMetadataWithGlobalPosition, Event, ReadEvent, EventStore, AggregateStreamOptions, AggregateStreamResultWithGlobalPosition, AppendToStreamOptions, AppendToStreamResultWithGlobalPosition, MessageConsumerOptions, DefaultEventStoreOptions, MessageProcessor, MessageConsumer, AnyEvent, ReactorOptions, ProjectorOptions } from "@event-driven-io/emmett";
import { Consistency, EventLogApi } from "@goethe/core";
type GoetheReadEventMetadata = ReadEventMetadataWithGlobalPosition;
type GoetheReadEvent<EventType extends Event = Event> = ReadEvent<EventType, GoetheReadEventMetadata>;
interface GoetheEventStore extends EventStore<GoetheReadEventMetadata> {
    aggregateStream<State, EventType extends Event, StoredType extends Event = EventType>(streamName: string, options: AggregateStreamOptions<State, EventType, GoetheReadEventMetadata, StoredType>): Promise<AggregateStreamResultWithGlobalPosition<State>>;
    appendToStream<EventType extends Event, StoredType extends Event = EventType>(streamName: string, events: EventType[], options?: AppendToStreamOptions<bigint, EventType, StoredType>): Promise<AppendToStreamResultWithGlobalPosition>;
    consumer(options?: MessageConsumerOptions): GoetheEventConsumer;
}
interface GoetheEventStoreOptions extends DefaultEventStoreOptions<GoetheEventStore> {
    tags?: ((event: Event, streamName: string) => readonly string[]) | undefined;
    consistency?: Consistency | undefined;
}
declare function getGoetheEventStore(log: EventLogApi, options?: GoetheEventStoreOptions): GoetheEventStore;
type AnyProcessor = MessageProcessor<any, any, any, any>;
type GoetheHandlerContext = {
    eventStore: GoetheEventStore;
};
declare class GoetheEventConsumer implements MessageConsumer {
    #private;
    readonly consumerId: string;
    constructor(log: EventLogApi, eventStore: GoetheEventStore, { consumerId, processors }?: MessageConsumerOptions);
    get isRunning(): boolean;
    get processors(): readonly AnyProcessor[];
    reactor<EventType extends AnyEvent = AnyEvent>(options: ReactorOptions<EventType, GoetheReadEventMetadata, GoetheHandlerContext>): AnyProcessor;
    projector<EventType extends AnyEvent = AnyEvent>(options: ProjectorOptions<EventType, GoetheReadEventMetadata, GoetheHandlerContext>): AnyProcessor;
    start(): Promise<void>;
    stop(): Promise<void>;
    close(): Promise<void>;
}
export { GoetheEventConsumer, getGoetheEventStore };
export type { GoetheEventStore, GoetheEventStoreOptions, GoetheHandlerContext, GoetheReadEvent, GoetheReadEventMetadata };
