import { bucketSuite } from '../bucket/suite'
import { callsSuite } from '../calls/suite'
import { clusterSuite } from '../cluster/suite'
import { devicesSuite } from '../devices/suite'
import { earlierSuite } from '../earlier/suite'
import { eventsSuite } from '../events/suite'
import { everydaySuite } from '../everyday/suite'
import { filesSuite } from '../files/suite'
import { postgresSuite } from '../postgres/suite'
import { removalSuite } from '../removal/suite'
import { scheduleSuite } from '../schedule/suite'
import { serverSuite } from '../server/suite'
import { largeSuite, sizeSuite } from '../size/suite'
import { workflowsSuite } from '../workflows/suite'
import { embeddedSuite } from './embedded-suite'
import type { Suite } from './suite'

/** The first suite is the default. */
export const suites: readonly Suite[] = [
  embeddedSuite,
  serverSuite,
  clusterSuite,
  eventsSuite,
  everydaySuite,
  devicesSuite,
  callsSuite,
  scheduleSuite,
  bucketSuite,
  postgresSuite,
  workflowsSuite,
  filesSuite,
  removalSuite,
  earlierSuite,
  sizeSuite,
  largeSuite,
]
