//! An aggregate with each kind of children, and random changes of them.

use std::collections::BTreeMap;

use fastrand::Rng;
use outbox_runtime::prelude::*;

#[aggregate(table = "course")]
pub struct Course {
    id: String,
    #[aggregate(children = "chapter", position = "place")]
    chapters: Vec<Chapter>,
    #[aggregate(children = "tag", column = "label", position = "place")]
    tags: Vec<String>,
    #[aggregate(children = "grade", column = "points", unordered)]
    grades: Vec<i64>,
    #[aggregate(children = "review", column = "stars", order_by = "counter")]
    reviews: Vec<i64>,
    #[aggregate(children = "fee", key_column = "name", column = "cents")]
    fees: BTreeMap<String, i64>,
    #[aggregate(children = "teacher", archive = "left_at", unordered)]
    teachers: Vec<Teacher>,
    root: AggregateRoot,
}

#[entity]
#[derive(Debug)]
pub struct Chapter {
    id: i64,
    title: Option<String>,
    #[entity(children = "lesson", parent = ["course_id", "chapter_id"], position = "place")]
    lessons: Vec<Lesson>,
}

#[entity]
#[derive(Debug)]
pub struct Lesson {
    id: i64,
    minutes: i64,
}

#[entity]
#[derive(Debug)]
pub struct Teacher {
    id: i64,
    hours: i64,
}

/// Ids are unique only within a course, so a write that ignores the course hits the children of others.
pub const TABLES: &str = "
    CREATE TABLE course (id text PRIMARY KEY, version bigint NOT NULL);
    CREATE TABLE chapter (
        course_id text REFERENCES course, id bigint, title text, place bigint NOT NULL,
        PRIMARY KEY (course_id, id), UNIQUE (course_id, place)
    );
    CREATE TABLE lesson (
        course_id text, chapter_id bigint, id bigint, minutes bigint NOT NULL, place bigint NOT NULL,
        PRIMARY KEY (course_id, chapter_id, id), FOREIGN KEY (course_id, chapter_id) REFERENCES chapter
    );
    CREATE TABLE tag (course_id text NOT NULL REFERENCES course, label text NOT NULL, place bigint NOT NULL);
    CREATE TABLE grade (course_id text NOT NULL REFERENCES course, points bigint NOT NULL);
    CREATE TABLE review (
        counter bigint GENERATED ALWAYS AS IDENTITY, course_id text NOT NULL REFERENCES course, stars bigint NOT NULL
    );
    CREATE TABLE fee (course_id text REFERENCES course, name text, cents bigint NOT NULL, PRIMARY KEY (course_id, name));
    CREATE TABLE teacher (
        course_id text REFERENCES course, id bigint, hours bigint NOT NULL, left_at timestamptz, PRIMARY KEY (course_id, id)
    )";

impl Course {
    pub fn new(id: &str) -> Self {
        Self {
            id: id.to_owned(),
            chapters: Vec::new(),
            tags: Vec::new(),
            grades: Vec::new(),
            reviews: Vec::new(),
            fees: BTreeMap::new(),
            teachers: Vec::new(),
            root: AggregateRoot::new(),
        }
    }

    /// The result depends only on the seed and the [`contents`](Self::contents).
    pub fn edit(&mut self, seed: u64) {
        let mut rng = Rng::with_seed(seed);
        for _ in 0..rng.usize(1..4) {
            self.edit_once(&mut rng);
        }
    }

    fn edit_once(&mut self, rng: &mut Rng) {
        let (id, number) = (rng.i64(0..4), rng.i64(0..3));
        let chapter = self.chapters.iter().position(|one| one.id == id);
        let teacher = self.teachers.iter().position(|one| one.id == id);
        match (rng.u8(0..16), chapter, teacher) {
            (0..4, None, _) => self.chapters.insert(
                0,
                Chapter {
                    id,
                    title: None,
                    lessons: vec![Lesson {
                        id: number,
                        minutes: 1,
                    }],
                },
            ),
            (0, Some(index), _) => drop(self.chapters.remove(index)),
            (1, Some(index), _) => {
                self.chapters[index].title = (number > 0).then(|| number.to_string())
            }
            (2 | 3, Some(index), _) => {
                let lessons = &mut self.chapters[index].lessons;
                match lessons.iter().position(|one| one.id == number) {
                    Some(index) if rng.bool() => lessons[index].minutes += 1,
                    Some(index) => drop(lessons.remove(index)),
                    None => lessons.insert(
                        0,
                        Lesson {
                            id: number,
                            minutes: 1,
                        },
                    ),
                }
            }
            (4, ..) => self.chapters.reverse(),
            (5 | 6, ..) => self
                .tags
                .insert(rng.usize(0..=self.tags.len()), number.to_string()),
            (7, ..) => self.tags.retain(|tag| *tag != number.to_string()),
            (8, ..) => self.tags.reverse(),
            (9, ..) => self.grades.extend([number, id]),
            (10, ..) => self.grades.retain(|points| *points != number),
            (11, ..) => self.reviews.extend((0..3).map(|_| rng.i64(..))),
            (12, ..) if number == 0 => drop(self.fees.remove(&id.to_string())),
            (12, ..) => drop(self.fees.insert(id.to_string(), number)),
            (_, _, None) => self.teachers.push(Teacher { id, hours: number }),
            (13, _, Some(index)) => self.teachers[index].hours += 1,
            (_, _, Some(index)) => drop(self.teachers.remove(index)),
        }
    }

    pub fn contents(&mut self) -> String {
        self.grades.sort_unstable();
        self.teachers.sort_by_key(|one| one.id);
        let Self {
            chapters,
            tags,
            grades,
            reviews,
            fees,
            teachers,
            ..
        } = self;
        format!("{chapters:?} {tags:?} {grades:?} {reviews:?} {fees:?} {teachers:?}")
    }
}

/// Edits a course, or creates it. The seed 0 removes its fees and grades instead.
pub async fn edit_stored<DB: Stores<Course>>(
    uow: &mut UnitOfWork<'_, DB>,
    id: &String,
    seed: u64,
) -> Result<()> {
    let Some(mut course) = uow.find::<Course>(id).await? else {
        let mut course = Course::new(id);
        course.edit(seed);
        return uow.add(&mut course).await;
    };
    match seed {
        0 => (course.fees, course.grades) = Default::default(),
        _ => course.edit(seed),
    }
    uow.save(&mut course).await
}
