export { s as systemClock } from "./clock-CQl-z6gy.js";
export { A as ArgumentError, G as GoetheError, a as GoetheErrorCode, k as isGoetheError } from "./errors-DpqNbtks.js";
declare function nextTurn(): Promise<void>;
export { nextTurn };
