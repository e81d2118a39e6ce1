import { LogEvent, NewEvent } from "@goethe/core";
type AttributeValue = string | number | boolean;
type Attributes = ReadonlyMap<string, AttributeValue>;
type Data = {
    readonly bytes: Uint8Array;
} | {
    readonly json: string;
};
interface CloudEvent {
    readonly attributes: Attributes;
    readonly data: Data | undefined;
}
declare function attributesOfHeaders(headers: Readonly<Record<string, string | readonly string[] | undefined>>, place: string, isStrict?: boolean): Attributes;
declare function headersOfAttributes(attributes: Attributes): Record<string, string>;
declare function cloudEventOfJson(json: string, place: string): CloudEvent;
declare function jsonOfCloudEvent({ attributes, data }: CloudEvent): string;
declare function withBytes({ attributes, data }: CloudEvent): Omit<CloudEvent, "data"> & {
    readonly bytes: Uint8Array;
};
declare function newEventOf(attributes: Attributes, payload: Uint8Array): NewEvent;
declare function cloudEventOf(event: LogEvent): CloudEvent;
declare const cloudEventType = "application/cloudevents+json";
export { attributesOfHeaders, cloudEventOf, cloudEventOfJson, cloudEventType, headersOfAttributes, jsonOfCloudEvent, newEventOf, withBytes };
