- name: nothing moves on a recurring holiday
  time: 2030-12-25T10:00:00+01:00
  given: [{ConfiguredResource: {id: a}}]
  expect: [{MoveLimit: {resource: a, moves: 0}}]
- name: nothing moves on a listed date
  time: 2027-03-29T00:00:00+02:00
  given: [{ConfiguredResource: {id: a}}]
  expect: [{MoveLimit: {resource: a, moves: 0}}]
- name: other days have no limit
  time: 2027-12-27T00:00:00+01:00
  given: [{ConfiguredResource: {id: a}}]
  never: [MoveLimit]
